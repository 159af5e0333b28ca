{{- if and (include "agwp.enabled" .) (.Values.worker).enabled }}
{{- $worker := .Values.worker }}
{{- range $value := list "image" "queues" }}
{{- if not (index $worker $value) }}
{{- fail (printf "worker.enabled requires worker.%s" $value) }}
{{- end }}
{{- end }}
{{- if eq (empty $worker.command) (empty $worker.runChecks) }}
{{- fail "worker.enabled requires worker.command or worker.runChecks, but not both" }}
{{- end }}
{{- if and $worker.runChecks (not $worker.checkout) }}
{{- fail "worker.runChecks requires worker.checkout" }}
{{- end }}
{{- range $worker.extraArgs }}
{{- if and $worker.runChecks (regexMatch "^--sandbox(=|$)" .) }}
{{- fail "Set worker.sandbox instead of --sandbox, so that the pod's security settings match" }}
{{- end }}
{{- if regexMatch "^--(drain|kill-grace)(=|$)" . }}
{{- fail "Set worker.drainSeconds and worker.killGraceSeconds instead of --drain and --kill-grace, so that the pod's grace period matches" }}
{{- end }}
{{- end }}
{{- $sandbox := $worker.sandbox | default "bubblewrap" }}
{{- $bubblewrap := and $worker.runChecks (eq $sandbox "bubblewrap") }}
{{- $securityContext := $worker.securityContext | default dict }}
{{- if $bubblewrap }}
{{- /* bubblewrap cannot mount a new /proc while parts of the container's are masked. */}}
{{- $needed := dict "procMount" "Unmasked" }}
{{- /* The runtime's default profiles forbid namespaces and mounts. A container's profile would override the one that the operator gave the pod. */}}
{{- range $profile := list "seccompProfile" "appArmorProfile" }}
{{- if ne (dig $profile "type" "" ($worker.podSecurityContext | default dict)) "Localhost" }}
{{- $_ := set $needed $profile (dict "type" "Unconfined") }}
{{- end }}
{{- end }}
{{- $securityContext = mergeOverwrite $needed $securityContext }}
{{- end }}
{{- $name := print (include "agwp.name" .) "-worker" }}
{{- $account := include "agwp.serviceAccountName" (list $worker.serviceAccount $name) }}
{{- /* The Secrets to mount, by the option that reads each. */}}
{{- $secrets := dict }}
{{- range $option, $secret := dict "token-file" $worker.token "ca-file" $worker.ca "key" $worker.signingKey }}
{{- if ($secret).secretName }}
{{- $_ := set $secrets $option $secret }}
{{- end }}
{{- end }}
{{- $env := $worker.extraEnv | default list }}
{{- $hasLocale := false }}
{{- range $env }}
{{- $hasLocale = or $hasLocale (eq .name "LC_ALL") }}
{{- end }}
{{- if not $hasLocale }}
{{- $env = prepend $env (dict "name" "LC_ALL" "value" "C.UTF-8") }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{ include "agwp.allLabels" (list . "agwp.workers" nil) }}
spec:
  {{- if not ($worker.autoscaling).enabled }}
  replicas: {{ int $worker.replicas }}
  {{- end }}
  selector:
    matchLabels: {{- include "agwp.workers" . | nindent 6 }}
  template:
    metadata:
      labels: {{ include "agwp.allLabels" (list . "agwp.workers" $worker.podLabels) }}
      {{- with $worker.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- include "agwp.pod" (dict "root" . "values" $worker "account" $account) | nindent 6 }}
      # After --drain and --kill-grace, ag-worker needs up to 30 seconds to upload logs and release claims.
      terminationGracePeriodSeconds: {{ add $worker.drainSeconds $worker.killGraceSeconds 30 }}
      # The pause container becomes process 1 and reaps the orphaned processes of commands, which Java does not do.
      shareProcessNamespace: true
      {{- if $bubblewrap }}
      # Kubernetes allows procMount: Unmasked only in a user namespace.
      hostUsers: false
      {{- end }}
      {{- with $worker.topologySpreadConstraints }}
      topologySpreadConstraints: {{ toJson . }}
      {{- end }}
      {{- with $worker.extraInitContainers }}
      initContainers: {{ toJson . }}
      {{- end }}
      containers:
        - name: ag-worker
          {{- include "agwp.image" $worker.image | nindent 10 }}
          command: [ag-worker]
          args:
            - {{ print "--server=" ($worker.server | default (include "agwp.url" .)) | quote }}
            {{- if and .Values.insecureBehindProxy (not $worker.server) }}
            - --allow-insecure-token
            {{- end }}
            {{- range $option, $secret := $secrets }}
            - {{ printf "--%s=/agwp/%s/%s" $option $option $secret.secretKey | quote }}
            {{- end }}
            {{- range $worker.queues }}
            - {{ print "--queue=" . | quote }}
            {{- end }}
            - --concurrency={{ int $worker.concurrency }}
            - --drain={{ int $worker.drainSeconds }}s
            - --kill-grace={{ int $worker.killGraceSeconds }}s
            {{- with $worker.checkout }}
            - {{ print "--checkout=" . | quote }}
            {{- end }}
            {{- $work := list "--run-checks" (print "--sandbox=" $sandbox) }}
            {{- with $worker.command }}
            {{- $work = prepend . "--" }}
            {{- end }}
            {{- range concat ($worker.extraArgs | default list) $work }}
            - {{ toJson . }}
            {{- end }}
          env: {{ toJson $env }}
          {{- with $worker.extraEnvFrom }}
          envFrom: {{ toJson . }}
          {{- end }}
          {{- with $worker.resources }}
          resources: {{ toJson . }}
          {{- end }}
          {{- with $securityContext }}
          securityContext: {{ toJson . }}
          {{- end }}
          {{- if or $secrets $worker.extraVolumeMounts }}
          volumeMounts:
            {{- range $option, $secret := $secrets }}
            - {name: agwp-{{ $option }}, mountPath: /agwp/{{ $option }}, readOnly: true}
            {{- end }}
            {{- range $worker.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
          {{- end }}
        {{- range $worker.extraContainers }}
        - {{ toJson . }}
        {{- end }}
      {{- if or $secrets $worker.extraVolumes }}
      volumes:
        {{- range $option, $secret := $secrets }}
        - name: agwp-{{ $option }}
          secret:
            secretName: {{ quote $secret.secretName }}
            # Only this key: the CA may share a Secret with the server's private key.
            items: [{key: {{ quote $secret.secretKey }}, path: {{ quote $secret.secretKey }}}]
            # 0440: readable by fsGroup.
            defaultMode: 288
        {{- end }}
        {{- range $worker.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
      {{- end }}
{{- end }}

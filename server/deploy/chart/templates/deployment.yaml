{{- if include "agwp.enabled" . }}
{{- if eq (empty .Values.tlsSecretName) (empty .Values.insecureBehindProxy) }}
{{- fail "Specify exactly one of --set tlsSecretName=SECRET (HTTPS) and --set insecureBehindProxy=true (exposes tokens to the cluster network)" }}
{{- end }}
{{- $probed := printf "port: api, scheme: %s" (upper (include "agwp.scheme" .)) }}
{{- if .Values.healthPort }}
{{- $probed = "port: health, scheme: HTTP" }}
{{- end }}
{{- $account := include "agwp.serviceAccountName" (list .Values.serviceAccount (include "agwp.name" .)) }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "agwp.name" . }}
  labels: {{ include "agwp.allLabels" (list . "agwp.servers" nil) }}
spec:
  replicas: {{ .Values.replicas }}
  strategy:
    {{- if and .Values.image (eq (include "agwp.image" .Values.image | fromYaml).image (.Values.rollingUpdateImage | default "")) }}
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    {{- else }}
    # Replicas of different releases must not share a database.
    type: Recreate
    {{- end }}
  selector:
    matchLabels: {{- include "agwp.servers" . | nindent 6 }}
  template:
    metadata:
      labels: {{ include "agwp.allLabels" (list . "agwp.servers" .Values.podLabels) }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "agwp.pod" (dict "root" . "values" .Values "account" $account) | nindent 6 }}
      # After the drain requests in flight get 10 seconds, and then the database is let go.
      terminationGracePeriodSeconds: {{ add .Values.drainSeconds 20 }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints: {{ toJson . }}
      {{- else }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "agwp.servers" . | nindent 14 }}
      {{- end }}
      {{- with .Values.extraInitContainers }}
      initContainers: {{ toJson . }}
      {{- end }}
      containers:
        - name: agwp
          {{- include "agwp.container" . | nindent 10 }}
          args:
            - serve
            - --host=0.0.0.0
            - --drain={{ .Values.drainSeconds }}s
            {{- if .Values.healthPort }}
            - --health-port={{ .Values.healthPort }}
            {{- end }}
            {{- if .Values.tlsSecretName }}
            - --tls-cert=/tls/tls.crt
            - --tls-key=/tls/tls.key
            {{- else }}
            - --insecure-behind-proxy
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ quote . }}
            {{- end }}
          ports:
            - name: api
              containerPort: 8080
            {{- if .Values.healthPort }}
            - name: health
              containerPort: {{ .Values.healthPort }}
            {{- end }}
          # Ten minutes: a server listens once the schema is up to date, which on a large database takes a while.
          startupProbe:
            httpGet: {path: /healthz, {{ $probed -}} }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 300
          # Not /readyz: a restart does not bring back a database.
          livenessProbe:
            httpGet: {path: /healthz, {{ $probed -}} }
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          readinessProbe:
            httpGet: {path: /readyz, {{ $probed -}} }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3
          {{- if or .Values.tlsSecretName .Values.database.caKey .Values.extraVolumeMounts }}
          volumeMounts:
            {{- if .Values.tlsSecretName }}
            - {name: tls, mountPath: /tls, readOnly: true}
            {{- end }}
            {{- if .Values.database.caKey }}
            - {name: db, mountPath: /db, readOnly: true}
            {{- end }}
            {{- range .Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
          {{- end }}
        {{- range .Values.extraContainers }}
        - {{ toJson . }}
        {{- end }}
      {{- if or .Values.tlsSecretName .Values.database.caKey .Values.extraVolumes }}
      volumes:
        {{- if .Values.tlsSecretName }}
        - name: tls
          secret:
            secretName: {{ quote .Values.tlsSecretName }}
            # 0440: for the group of fsGroup.
            defaultMode: 288
        {{- end }}
        {{- if .Values.database.caKey }}
        - {{ include "agwp.databaseCa" . }}
        {{- end }}
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
      {{- end }}
{{- end }}

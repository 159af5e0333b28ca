{{/* The service account of the servers or workers, or nothing for the namespace's default. Arguments: serviceAccount and the default name. */}}
{{- define "agwp.serviceAccountName" -}}
{{- $account := index . 0 | default dict -}}
{{ $account.name | default (ternary (index . 1) "" ($account.create | default false)) }}
{{- end }}

{{/* The pod fields that servers, workers and Jobs share. Arguments: root, values (.Values or .Values.worker) and account. */}}
{{- define "agwp.pod" -}}
{{- $restricted := dict "runAsNonRoot" true "runAsUser" 65532 "runAsGroup" 65532 "fsGroup" 65532 "seccompProfile" (dict "type" "RuntimeDefault") -}}
automountServiceAccountToken: {{ (.values.serviceAccount).automount | default false }}
{{- with .account }}
serviceAccountName: {{ quote . }}
{{- end }}
# A Service named agwp would set variables that begin with AGWP_.
enableServiceLinks: false
securityContext: {{ .values.podSecurityContext | default $restricted | toJson }}
{{- with .values.imagePullSecrets | default .root.Values.imagePullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ if kindIs "map" . }}{{ quote .name }}{{ else }}{{ quote . }}{{ end }}
  {{- end }}
{{- end }}
{{- range $field := list "nodeSelector" "tolerations" "affinity" "priorityClassName" }}
{{- with index $.values $field }}
{{ $field }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}

{{/* The image fields of a container. The argument is a string, or a map with a repository. */}}
{{- define "agwp.image" -}}
{{- if kindIs "map" . -}}
{{- $name := list .registry .repository | compact | join "/" -}}
image: {{ list (list $name .tag | compact | join ":") .digest | compact | join "@" | quote }}
{{- with .pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
{{- else -}}
image: {{ quote . }}
{{- end }}
{{- end }}

{{/* The container fields that the server and the Jobs share. */}}
{{- define "agwp.container" -}}
{{- $restricted := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) -}}
{{ include "agwp.image" (required "Specify --set image=NAME:TAG, an image built from server/deploy/Dockerfile" .Values.image) }}
env:
  - name: AGWP_DB
    valueFrom:
      secretKeyRef:
        name: {{ quote .Values.database.secretName }}
        key: {{ quote .Values.database.secretKey }}
  {{- range .Values.extraEnv }}
  - {{ toJson . }}
  {{- end }}
{{- with .Values.extraEnvFrom }}
envFrom: {{ toJson . }}
{{- end }}
resources: {{ toJson .Values.resources }}
securityContext: {{ .Values.securityContext | default $restricted | toJson }}
{{- end }}

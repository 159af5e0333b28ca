{{/* Short enough for what is put after it. */}}
{{- define "agwp.name" -}}
{{ ternary .Release.Name (printf "%s-agwp" .Release.Name) (contains "agwp" .Release.Name) | trunc 51 | trimSuffix "-" }}
{{- end }}

{{- define "agwp.labels" -}}
app.kubernetes.io/name: agwp
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The replicas, without the pod that makes the first token. */}}
{{- define "agwp.servers" -}}
{{ include "agwp.labels" . }}
app.kubernetes.io/component: server
{{- end }}

{{- define "agwp.scheme" -}}
{{ if .Values.tlsSecretName }}https{{ else }}http{{ end }}
{{- end }}

{{/* With agwp.container: the Pod Security Standard "restricted". */}}
{{- define "agwp.pod" -}}
automountServiceAccountToken: false
# A Service named agwp would set variables that begin with AGWP_.
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  seccompProfile:
    type: RuntimeDefault
{{- with .Values.imagePullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end }}

{{- define "agwp.container" -}}
image: {{ required "Specify --set image=NAME:TAG, an image built from server/deploy/Dockerfile" .Values.image | quote }}
env:
  - name: AGWP_DB
    valueFrom:
      secretKeyRef:
        name: {{ quote .Values.database.secretName }}
        key: {{ quote .Values.database.secretKey }}
  {{- range .Values.extraEnv }}
  - {{ toJson . }}
  {{- end }}
resources: {{ toJson .Values.resources }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{- define "agwp.databaseCa" -}}
{name: db, secret: {secretName: {{ quote .Values.database.secretName }}, items: [{key: {{ quote .Values.database.caKey }}, path: ca.crt}]}}
{{- end }}

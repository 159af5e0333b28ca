{{/*
"helm upgrade --reuse-values" replaces values.yaml with the values of the installed chart. Templates must therefore work without the values that
an installed chart may lack: write (.Values.ingress).enabled, not .Values.ingress.enabled.
*/}}

{{/* Not empty unless the value "enabled" is false. */}}
{{- define "agwp.enabled" -}}
{{ if dig "enabled" true .Values.AsMap }}true{{ end }}
{{- end }}

{{/* Short enough for what is put after it. */}}
{{- define "agwp.name" -}}
{{- $name := .Values.nameOverride | default "agwp" -}}
{{- $full := ternary .Release.Name (printf "%s-%s" .Release.Name $name) (contains $name .Release.Name) -}}
{{ .Values.fullnameOverride | default $full | trunc 51 | trimSuffix "-" }}
{{- end }}

{{- define "agwp.labels" -}}
app.kubernetes.io/name: {{ .Values.nameOverride | default "agwp" | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The replicas, without the pod that makes the first token. */}}
{{- define "agwp.servers" -}}
{{ include "agwp.labels" . }}
app.kubernetes.io/component: server
{{- end }}

{{- define "agwp.workers" -}}
{{ include "agwp.labels" . }}
app.kubernetes.io/component: worker
{{- end }}

{{/* The labels of a resource or pod. Arguments: the root context, the name of the template with the selector labels, and further labels. */}}
{{- define "agwp.allLabels" -}}
{{- $root := index . 0 -}}
{{ mergeOverwrite dict ($root.Values.commonLabels | default dict) (index . 2 | default dict) (include (index . 1) $root | fromYaml) | toJson }}
{{- end }}

{{- define "agwp.scheme" -}}
{{ if .Values.tlsSecretName }}https{{ else }}http{{ end }}
{{- end }}

{{- define "agwp.url" -}}
{{ include "agwp.scheme" . }}://{{ include "agwp.name" . }}.{{ .Release.Namespace }}.svc:{{ .Values.service.port }}
{{- end }}

{{- define "agwp.databaseCa" -}}
{name: db, secret: {secretName: {{ quote .Values.database.secretName }}, items: [{key: {{ quote .Values.database.caKey }}, path: ca.crt}]}}
{{- end }}

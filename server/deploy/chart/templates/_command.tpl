{{/* The pod of a Job that runs one command on the database. Arguments: root, name, args and preInstall. */}}
{{- define "agwp.commandPod" -}}
{{- $hook := .preInstall -}}
{{- $command := . -}}
{{- with .root -}}
{{- $account := include "agwp.serviceAccountName" (list .Values.serviceAccount (include "agwp.name" .)) -}}
{{- if and $hook (.Values.serviceAccount).create -}}
{{- /* A pre-install hook runs before the chart's service account exists. */ -}}
{{- $account = "" -}}
{{- end -}}
metadata:
  labels: {{ include "agwp.allLabels" (list . "agwp.labels" .Values.podLabels) }}
spec:
  {{- include "agwp.pod" (dict "root" . "values" .Values "account" $account) | nindent 2 }}
  restartPolicy: Never
  {{- if and (not $hook) .Values.extraInitContainers }}
  initContainers: {{ toJson .Values.extraInitContainers }}
  {{- end }}
  containers:
    - name: {{ $command.name }}
      {{- include "agwp.container" . | nindent 6 }}
      args: {{ $command.args }}
      {{- $extra := or (not $hook) .Values.extraVolumesAtInstall | default false }}
      {{- if or .Values.database.caKey $extra }}
      volumeMounts:
        {{- if .Values.database.caKey }}
        - {name: db, mountPath: /db, readOnly: true}
        {{- end }}
        {{- range ternary .Values.extraVolumeMounts list $extra }}
        - {{ toJson . }}
        {{- end }}
  volumes:
    {{- if .Values.database.caKey }}
    - {{ include "agwp.databaseCa" . }}
    {{- end }}
    {{- range ternary .Values.extraVolumes list $extra }}
    - {{ toJson . }}
    {{- end }}
      {{- end }}
{{- end }}
{{- end }}

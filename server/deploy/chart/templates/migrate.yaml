{{- if and (include "agwp.enabled" .) .Values.migrate }}
# Migrates the schema before Helm changes any other resource. Unlike a server, the Job has no start-up probe that could end a long migration.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "agwp.name" . }}-migrate
  labels: {{ include "agwp.allLabels" (list . "agwp.labels" nil) }}
  annotations:
    helm.sh/hook: pre-upgrade
    # The Job stays until the next upgrade, for its log.
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  backoffLimit: 2
  template: {{- include "agwp.commandPod" (dict "root" . "name" "migrate" "args" "[migrate]" "preInstall" false) | nindent 4 }}
{{- end }}

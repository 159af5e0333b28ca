{{- if include "agwp.enabled" . }}
{{- $args := "[token, create, --principal=first-token, --scope=read, --expires=1s]" }}
{{- $pod := include "agwp.commandPod" (dict "root" . "name" "first-token" "args" $args "preInstall" (dig "firstToken" "hook" true .Values.AsMap)) }}
# A server that others reach starts only once there has been a token. This one is over in a second, so that no log holds a credential.
apiVersion: batch/v1
kind: Job
metadata:
  labels: {{ include "agwp.allLabels" (list . "agwp.labels" nil) }}
{{- if dig "firstToken" "hook" true .Values.AsMap }}
  name: {{ include "agwp.name" . }}-first-token
  annotations:
    helm.sh/hook: pre-install
    # One that failed stays: its log says what is wrong with the database.
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 3
{{- else }}
  # A Job's pod template is immutable, so an upgrade that changes the template must create another Job.
  name: {{ include "agwp.name" . }}-token-{{ sha256sum $pod | trunc 5 }}
spec:
  # The database may be part of the same release, and still starting.
  backoffLimit: 10
{{- end }}
  template: {{- $pod | nindent 4 }}
{{- end }}

# A server that others reach starts only once there has been a token. This one is over in a second, so that no log holds a credential.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "agwp.name" . }}-first-token
  labels: {{- include "agwp.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install
    # One that failed stays: its log says what is wrong with the database.
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 3
  template:
    metadata:
      labels: {{- include "agwp.labels" . | nindent 8 }}
    spec:
      {{- include "agwp.pod" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: first-token
          {{- include "agwp.container" . | nindent 10 }}
          args: [token, create, --principal=first-token, --scope=read, --expires=1s]
          {{- $extra := .Values.extraVolumesAtInstall | default false }}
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

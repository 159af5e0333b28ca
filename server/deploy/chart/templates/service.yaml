apiVersion: v1
kind: Service
metadata:
  name: {{ include "agwp.name" . }}
  labels: {{- include "agwp.servers" . | nindent 4 }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "agwp.servers" . | nindent 4 }}
  ports:
    - name: {{ include "agwp.scheme" . }}
      port: {{ .Values.service.port }}
      targetPort: api

apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "agwp.name" . }}
  labels: {{- include "agwp.servers" . | nindent 4 }}
spec:
  maxUnavailable: 1
  # Without its database no replica is ready, which shall not keep a node from being emptied.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "agwp.servers" . | nindent 6 }}

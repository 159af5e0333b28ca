{{- if and (include "agwp.enabled" .) (.Values.worker).enabled ((.Values.worker).autoscaling).enabled }}
{{- $worker := .Values.worker }}
{{- $scaling := $worker.autoscaling }}
{{- if gt (int $scaling.minReplicas) (int $scaling.maxReplicas) }}
{{- fail "worker.autoscaling.minReplicas must not exceed maxReplicas" }}
{{- end }}
{{- $name := print (include "agwp.name" .) "-worker" }}
{{- $server := $worker.server | default (include "agwp.url" .) | trimSuffix "/" }}
{{- $queues := $worker.queues | default list | uniq }}
{{- /* A queue's name need not be a valid identifier in KEDA's formula. */}}
{{- $triggers := list }}
{{- range $i, $_ := $queues }}
{{- $triggers = append $triggers (print "queue" $i) }}
{{- end }}
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: {{ $name }}
  labels: {{ include "agwp.allLabels" (list . "agwp.workers" nil) }}
spec:
  secretTargetRef:
    - parameter: token
      name: {{ required "worker.autoscaling.enabled requires worker.autoscaling.token.secretName" $scaling.token.secretName | quote }}
      key: {{ quote $scaling.token.secretKey }}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: {{ $name }}
  labels: {{ include "agwp.allLabels" (list . "agwp.workers" nil) }}
# There is no fallback: without one, KEDA keeps the current replicas while a request fails.
spec:
  scaleTargetRef:
    name: {{ $name }}
  minReplicaCount: {{ int $scaling.minReplicas }}
  maxReplicaCount: {{ int $scaling.maxReplicas }}
  pollingInterval: {{ int $scaling.pollingSeconds }}
  cooldownPeriod: {{ int $scaling.cooldownSeconds }}
  advanced:
    # The queues share each pod's slots. Without the sum, the autoscaler would follow only the busiest queue and stop busy pods.
    scalingModifiers:
      formula: {{ join " + " $triggers | quote }}
      metricType: AverageValue
      target: {{ int $worker.concurrency | quote }}
      # KEDA scales to zero at or below this value, so it must be below the demand of one claimed job.
      activationTarget: "0"
    {{- with $scaling.behavior }}
    horizontalPodAutoscalerConfig:
      behavior: {{ toJson . }}
    {{- end }}
  triggers:
    {{- range $i, $queue := $queues }}
    - type: metrics-api
      name: {{ index $triggers $i }}
      metadata:
        url: {{ print $server "/v1/queues/" (urlquery $queue) | quote }}
        valueLocation: demand
        targetValue: {{ int $worker.concurrency | quote }}
        activationTargetValue: "0"
        authMode: bearer
      authenticationRef:
        name: {{ $name }}
    {{- end }}
{{- end }}

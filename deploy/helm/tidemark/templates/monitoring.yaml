{{- $monitoring := .Values.monitoring }}
{{- $cluster := printf "%s/%s" .Release.Namespace (include "tidemark.name" .) }}
{{- if $monitoring.podMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
{{ include "tidemark.metadata" (list . "") }}
    {{- with $monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector: {{- include "tidemark.nodeSelector" . | nindent 4 }}
  podMetricsEndpoints:
    - port: metrics
      interval: {{ $monitoring.interval }}
      relabelings:
        - {action: replace, targetLabel: job, replacement: tidemark}
        - {action: replace, targetLabel: tidemark_cluster, replacement: {{ $cluster }}}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
{{- if $monitoring.alerts }}
{{- $selector := printf `job="tidemark", tidemark_cluster="%s"` $cluster }}
{{- $alerts := .Files.Get "files/alerts.yml" | replace `job="tidemark"` $selector | fromYaml }}
{{- range required "files/alerts.yml must be a symbolic link to deploy/monitoring/alerts.yml." $alerts.groups }}
{{- /* Aggregations drop the labels that tell clusters apart. */}}
{{- range .rules }}{{ $_ := merge .labels (dict "tidemark_cluster" $cluster "namespace" $.Release.Namespace) }}{{ end }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{ include "tidemark.metadata" (list . "") }}
    {{- with $monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec: {{- toYaml $alerts | nindent 2 }}
{{- end }}

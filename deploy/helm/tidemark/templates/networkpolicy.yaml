{{- $policy := .Values.networkPolicy }}
{{- if $policy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "tidemark.metadata" (list . "") }}
spec:
  podSelector: {{- include "tidemark.nodeSelector" . | nindent 4 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "tidemark.selector" . | nindent 14 }}
    - ports: [{port: 9092}{{ if .Values.registry.enabled }}, {port: 8081}{{ end }}]
      {{- with $policy.clientsFrom }}
      from: {{ toJson . }}
      {{- end }}
    {{- if .Values.external.enabled }}
    - ports: [{port: 9095}]
    {{- end }}
    {{- if or $policy.metricsFrom (not .Values.auth.enabled) }}
    - ports: [{port: 9404}]
      {{- with $policy.metricsFrom }}
      from: {{ toJson . }}
      {{- end }}
    {{- end }}
{{- end }}

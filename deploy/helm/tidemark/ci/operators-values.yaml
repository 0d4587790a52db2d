# Needs the custom resources of cert-manager and of the Prometheus Operator.
controllers: {separate: true}
tls:
  enabled: true
  certManager:
    enabled: true
    issuerRef: {name: company, kind: ClusterIssuer}
auth: {enabled: true}
registry: {enabled: true}
external:
  enabled: true
  type: LoadBalancer
  host: kafka-{index}.example.com
  bootstrapHost: kafka.example.com
  sourceRanges: [192.0.2.0/24]
  annotations:
    external-dns.alpha.kubernetes.io/hostname: kafka-{index}.example.com
monitoring:
  podMonitor: true
  alerts: true
  labels: {release: prometheus}
networkPolicy:
  metricsFrom:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: monitoring}

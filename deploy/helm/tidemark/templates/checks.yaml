{{- /* Refuses values that contradict each other, or that are unsafe. values.schema.json checks each one alone. */}}
{{- $name := include "tidemark.name" . }}
{{- if not (regexMatch "^[a-z][-a-z0-9]{0,39}$" $name) }}
{{- fail (printf "The name %s must begin with a letter, and have no dots and at most 40 characters. Set fullnameOverride." $name) }}
{{- end }}

{{- with .Values }}
{{- $brokers := int .brokers.replicas }}
{{- if and (not .controllers.separate) (gt (int .controllers.replicas) $brokers) }}
{{- fail "controllers.replicas exceeds brokers.replicas, whose first pods are the controllers. Lower it." }}
{{- end }}
{{- if gt (int .replicationFactor) $brokers }}
{{- fail "replicationFactor exceeds brokers.replicas, so no topic could be created. Lower it." }}
{{- end }}
{{- $distance := sub .controllers.idOffset .brokers.idOffset }}
{{- if and .controllers.separate (lt $distance $brokers) (gt (add $distance .controllers.replicas) 0) }}
{{- fail "The ids of brokers and controllers overlap. Move their idOffset values apart." }}
{{- end }}

{{- if and .tls.enabled (eq (not .tls.existingSecret) (not .tls.certManager.enabled)) }}
{{- fail "tls.enabled needs either tls.existingSecret or tls.certManager.enabled." }}
{{- end }}
{{- if and (not .tls.enabled) (or .auth.enabled .tls.existingSecret .tls.clientsSecret .tls.certManager.enabled .tls.certManager.issuerRef .external.tlsSecret) }}
{{- fail "auth.enabled and certificates need tls.enabled." }}
{{- end }}
{{- if and .tls.certManager.issuerRef .tls.clientsSecret }}
{{- fail "Set only one of tls.certManager.issuerRef and tls.clientsSecret." }}
{{- end }}
{{- if and .tls.subject (not .tls.existingSecret) }}
{{- fail "tls.subject needs tls.existingSecret." }}
{{- end }}
{{- if and (or .auth.users .auth.superUsers) (not .auth.enabled) }}
{{- fail "Users need auth.enabled: without it, everyone is admitted." }}
{{- end }}

{{- if .external.enabled }}
{{- $hasNodePorts := eq .external.type "NodePort" }}
{{- if not (or .auth.enabled .external.allowUnauthenticated) }}
{{- fail "external.enabled would let anyone who reaches a port read and delete all data. Set auth.enabled, or external.allowUnauthenticated." }}
{{- end }}
{{- if and (not .external.host) (or .tls.enabled (not $hasNodePorts)) }}
{{- fail "Set external.host, such as kafka-{index}.example.com. Only node ports without TLS work without it." }}
{{- end }}
{{- if not (or (eq $brokers 1) (contains "{index}" .external.host) .external.addIndexToPort (and $hasNodePorts (not .external.port))) }}
{{- fail "Each broker needs an address of its own. Put {index} into external.host, or set external.addIndexToPort." }}
{{- end }}
{{- if and .external.addIndexToPort (not .external.port) }}
{{- fail "external.addIndexToPort needs external.port." }}
{{- end }}
{{- if and .external.sourceRanges (ne .external.type "LoadBalancer") }}
{{- fail "external.sourceRanges restricts only the type LoadBalancer." }}
{{- end }}
{{- end }}

{{- if and (or .networkPolicy.clientsFrom .networkPolicy.metricsFrom) (not .networkPolicy.enabled) }}
{{- fail "clientsFrom and metricsFrom need networkPolicy.enabled." }}
{{- end }}
{{- if and .monitoring.podMonitor .auth.enabled .networkPolicy.enabled (not .networkPolicy.metricsFrom) }}
{{- fail "Metrics have no login, so auth.enabled closes their port. Name your Prometheus in networkPolicy.metricsFrom." }}
{{- end }}
{{- if and .monitoring.alerts (not .monitoring.podMonitor) }}
{{- fail "monitoring.alerts needs the labels of monitoring.podMonitor." }}
{{- end }}

{{- $reserved := include "tidemark.settings" $ | fromYaml | keys | concat (list "node.id" "broker.id" "broker.rack" "process.roles"
  "listeners" "advertised.listeners" "log.dir" "metadata.log.dir" "controller.listener.tls" "controller.quorum.bootstrap.servers") }}
{{- range $key, $value := .config }}
{{- if has $key $reserved }}
{{- fail (printf "config must not have %s, which follows from the chart's other values." $key) }}
{{- end }}
{{- $isSecret := regexMatch `(password|secret|(secret|keystore|access)\.key|jaas\.config|credentials)$` $key }}
{{- if and $isSecret (not (regexMatch `\$\{(env|dir):` (toString $value))) }}
{{- fail (printf "config would put the secret %s into a ConfigMap. Write ${env:NAME}, and take NAME from a Secret in pods.extraEnv." $key) }}
{{- end }}
{{- end }}
{{- end }}

{{- if and .Release.IsInstall (not (or .Values.auth.enabled .Values.auth.allowUnauthenticated .Values.external.allowUnauthenticated)) }}
{{- fail "Every pod of this Kubernetes cluster could read and delete all data. Set auth.enabled, or auth.allowUnauthenticated." }}
{{- end }}

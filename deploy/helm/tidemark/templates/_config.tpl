{{/* A value as text. Helm reads numbers as floats, and would print 1e+09. */}}
{{- define "tidemark.text" -}}
{{ kindIs "string" . | ternary . (toJson .) }}
{{- end }}

{{- define "tidemark.voters" -}}
{{- $set := print (include "tidemark.name" .) (.Values.controllers.separate | ternary "-controller" "") }}
{{- range $index := until (int .Values.controllers.replicas) }}
{{- if $index }},{{ end }}{{ add (include "tidemark.firstControllerId" $) $index }}@{{ $set }}-{{ $index }}.{{ include "tidemark.domain" $ }}:9093
{{- end }}
{{- end }}

{{- define "tidemark.clientProtocol" -}}
{{ if .Values.auth.enabled }}SASL_SSL{{ else if .Values.tls.enabled }}SSL{{ else }}PLAINTEXT{{ end }}
{{- end }}

{{/*
The keys that the chart sets for all nodes, as YAML; files/start.sh adds those of each pod. Nothing here may depend on
the number of brokers, or scaling would restart them.
*/}}
{{- define "tidemark.settings" -}}
{{- $clients := include "tidemark.clientProtocol" . }}
{{- $nodes := .Values.tls.enabled | ternary "SSL" "PLAINTEXT" }}
log.dirs: /var/lib/tidemark/data
metrics.listener: 0.0.0.0:9404
listener.security.protocol.map: CLIENTS:{{ $clients }},EXTERNAL:{{ $clients }},BROKERS:{{ $nodes }},CONTROLLER:{{ $nodes }}
inter.broker.listener.name: BROKERS
controller.listener.names: CONTROLLER
controller.quorum.voters: {{ include "tidemark.voters" . }}
controller.quorum.auto.join.enable: true
config.providers: env,dir
config.providers.env.class: org.apache.kafka.common.config.provider.EnvVarConfigProvider
config.providers.dir.class: org.apache.kafka.common.config.provider.DirectoryConfigProvider
{{- range list "default" "offsets.topic" "transaction.state.log" "share.coordinator.state.topic" }}
{{ . }}.replication.factor: {{ $.Values.replicationFactor }}
{{- end }}

{{- if .Values.tls.enabled }}
{{- $certificates := include "tidemark.certificates" . | fromYaml }}
ssl.keystore.type: PEM
ssl.keystore.location: /etc/tidemark-tls/{{ if $certificates.clients }}clients{{ else }}nodes{{ end }}
{{- if $certificates.external }}
listener.name.external.ssl.keystore.location: /etc/tidemark-tls/external
{{- end }}
# Scaling changes the external names in a certificate.
ssl.allow.san.changes: true
{{- range list "brokers" "controller" }}
listener.name.{{ . }}.ssl.keystore.location: /etc/tidemark-tls/nodes
listener.name.{{ . }}.ssl.truststore.type: PEM
listener.name.{{ . }}.ssl.truststore.location: /etc/tidemark-tls/nodes/ca.crt
listener.name.{{ . }}.ssl.client.auth: required
listener.name.{{ . }}.ssl.principal.mapping.rules: DEFAULT
{{- end }}
{{- end }}

{{- if .Values.auth.enabled }}
{{- $subject := .Values.tls.subject | default (print "CN=" (include "tidemark.commonName" .)) }}
sasl.enabled.mechanisms: SCRAM-SHA-512
authorizer.class.name: org.apache.kafka.metadata.authorizer.StandardAuthorizer
allow.everyone.if.no.acl.found: false
super.users: {{ prepend .Values.auth.superUsers $subject | join ";User:" | print "User:" | quote }}
{{- else if .Values.auth.allowRemoval }}
allow.security.removal: true
{{- end }}

{{- if .Values.racks.enabled }}
replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector
{{- end }}

{{- if .Values.registry.enabled }}
http.listener: {{ .Values.tls.enabled | ternary "https" "http" }}://0.0.0.0:8081
http.security.listener.name: CLIENTS
{{- end }}

{{- if .Values.tieredStorage.enabled }}
{{- $store := .Values.tieredStorage }}
remote.log.storage.system.enable: true
remote.log.storage.url: {{ required "tieredStorage.enabled needs tieredStorage.url." $store.url | quote }}
{{- range $key, $value := dict "endpoint" $store.endpoint "region" $store.region "path.style.access" $store.pathStyleAccess }}
{{- if $value }}
remote.log.storage.s3.{{ $key }}: {{ quote $value }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* The names of the bootstrap service that a node would take for foreign ones, and those in the value config. */}}
{{- define "tidemark.allowedHosts" -}}
{{ include "tidemark.name" . }}.{{ .Release.Namespace }},{{ include "tidemark.bootstrapHost" . }}
{{- with get (.Values.config | default dict) "http.allowed.hosts" }},{{ . }}{{ end }}
{{- end }}

{{/* Takes the root and a component. A controller would warn of keys for the brokers' listeners. */}}
{{- define "tidemark.serverProperties" -}}
{{- $ := first . }}
{{- $isBroker := eq (last .) "broker" }}
{{- $hosts := dict "http.allowed.hosts" (include "tidemark.allowedHosts" $) }}
{{- range list (include "tidemark.settings" $ | fromYaml) $hosts (omit ($.Values.config | default dict) "http.allowed.hosts") }}
{{- range $key, $value := . }}
{{- if or $isBroker (not (regexMatch `^listener\.name\.(clients|external|brokers)\.` $key)) }}
{{- $text := include "tidemark.text" $value }}
{{ $key }}={{ if regexMatch "^[ \t]" $text }}\{{ end }}{{ $text | replace "\\" "\\\\" | replace "\n" "\\n" | replace "\r" "\\r" }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* For commands in the pods. It names pods, since the bootstrap service has no endpoints while no node is ready. */}}
{{- define "tidemark.adminProperties" -}}
bootstrap.servers=
{{- range $index := until (min 3 .Values.brokers.replicas | int) }}
{{- if $index }},{{ end }}{{ include "tidemark.name" $ }}-{{ $index }}.{{ include "tidemark.domain" $ }}:9094
{{- end }}
{{- if .Values.tls.enabled }}
security.protocol=SSL
config.providers=dir
config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
ssl.keystore.type=PEM
ssl.keystore.key=${dir:/etc/tidemark-tls/nodes:tls.key}
ssl.keystore.certificate.chain=${dir:/etc/tidemark-tls/nodes:tls.crt}
ssl.truststore.type=PEM
ssl.truststore.location=/etc/tidemark-tls/nodes/ca.crt
{{- end }}
{{- end }}

{{/* The values that no upgrade may change, as NAME=VALUE with spaces between. */}}
{{- define "tidemark.fixedValues" -}}
fullnameOverride={{ include "tidemark.name" . }} clusterDomain={{ .Values.clusterDomain }} tls.enabled={{ .Values.tls.enabled }}
{{- "" }} brokers.idOffset={{ int .Values.brokers.idOffset }} controllers.separate={{ .Values.controllers.separate }}
{{- if .Values.controllers.separate }} controllers.idOffset={{ int .Values.controllers.idOffset }}{{ end }}
{{- end }}

{{/* The topics and users of the values, as a file for "tidemark apply". */}}
{{- define "tidemark.declared" -}}
{{- $topics := dict }}
{{- range .Values.topics }}
{{- /* The entries of one topic add up. */}}
{{- $topic := get $topics .name | default (dict "name" .name "config" dict "replicas" (.replicas | default $.Values.replicationFactor | int)) }}
{{- $_ := set $topic "partitions" (max .partitions ($topic.partitions | default 0)) }}
{{- range $key, $value := .config }}
{{- $_ := set $topic.config $key (include "tidemark.text" $value) }}
{{- end }}
{{- $_ := set $topics .name $topic }}
{{- end }}
topics: {{- if not $topics }} []{{ end }}
{{- range $topics }}
  - {{ toJson . }}
{{- end }}
{{- $acls := list }}
users: {{- if not .Values.auth.users }} []{{ end }}
{{- range $user := .Values.auth.users }}
  - {{ dict "name" .name "passwordFile" (print "/etc/tidemark-passwords/" .name) | toJson }}
{{- range .acls }}
{{- $acls = append $acls (set (deepCopy .) "user" $user.name) }}
{{- end }}
{{- end }}
acls: {{- if not $acls }} []{{ end }}
{{- range $acls }}
  - {{ toJson . }}
{{- end }}
{{- end }}

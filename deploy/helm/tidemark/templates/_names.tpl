{{- define "tidemark.name" -}}
{{- .Values.fullnameOverride | default (contains .Chart.Name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name)) -}}
{{- end }}

{{/* Independent of all values, so that the guard finds it whatever an upgrade changes. */}}
{{- define "tidemark.layoutName" -}}
{{ .Release.Name }}-{{ .Chart.Name }}-layout
{{- end }}

{{- define "tidemark.bootstrapHost" -}}
{{ include "tidemark.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* A node's host is POD.DOMAIN. */}}
{{- define "tidemark.domain" -}}
{{ include "tidemark.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "tidemark.commonName" -}}
{{ printf "%s.%s" (include "tidemark.name" .) .Release.Namespace | trunc 64 }}
{{- end }}

{{/* The suffix of each StatefulSet's name, by its component. */}}
{{- define "tidemark.sets" -}}
broker: ""
{{- if .Values.controllers.separate }}
controller: "-controller"
{{- end }}
{{- end }}

{{- define "tidemark.firstControllerId" -}}
{{ (.Values.controllers.separate | ternary .Values.controllers .Values.brokers).idOffset | int }}
{{- end }}

{{/* The Secrets with certificates, by their directories in /etc/tidemark-tls. */}}
{{- define "tidemark.certificates" -}}
{{- $tls := .Values.tls }}
{{- if $tls.enabled }}
nodes: {{ $tls.existingSecret | default (print (include "tidemark.name" .) "-nodes-tls") | quote }}
{{- if or $tls.clientsSecret $tls.certManager.issuerRef }}
clients: {{ $tls.clientsSecret | default (print (include "tidemark.name" .) "-clients-tls") | quote }}
{{- end }}
{{- if and .Values.external.enabled .Values.external.tlsSecret }}
external: {{ .Values.external.tlsSecret | quote }}
{{- end }}
{{- end }}
{{- end }}

{{/* Pods and claims have no labels with versions: those would restart the former, and cannot change in the latter. */}}
{{- define "tidemark.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "tidemark.nodeSelector" -}}
matchLabels: {{- include "tidemark.selector" . | nindent 2 }}
matchExpressions:
  - {key: app.kubernetes.io/component, operator: In, values: [broker, controller]}
{{- end }}

{{- define "tidemark.labels" -}}
{{ include "tidemark.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* Takes the root and a suffix for the name. Ends with the labels, so that more can follow. */}}
{{- define "tidemark.metadata" -}}
{{- $ := first . -}}
metadata:
  name: {{ print (include "tidemark.name" $) (last .) | quote }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "tidemark.labels" $ | nindent 4 }}
{{- end }}

apiVersion: v1
kind: ConfigMap
{{ include "tidemark.metadata" (list . "") }}
data:
  {{- range $component, $_ := include "tidemark.sets" . | fromYaml }}
  {{ $component }}.properties: | {{- include "tidemark.serverProperties" (list $ $component) | indent 4 }}
  {{- end }}
  admin.properties: | {{- include "tidemark.adminProperties" . | nindent 4 }}
  logins: {{ if .Values.auth.enabled }}required{{ else if .Values.auth.allowRemoval }}removed{{ else }}none{{ end }}
  {{- if .Values.quorumRecovery }}
  quorum-recovery: "true"
  {{- end }}
  start.sh: | {{- .Files.Get "files/start.sh" | trim | nindent 4 }}
  declared.yaml: | {{- include "tidemark.declared" . | trim | nindent 4 }}
---
# The guard of the next upgrade or rollback compares its values with these.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tidemark.layoutName" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "tidemark.labels" . | nindent 4 }}
data:
  brokers: "{{ .Values.brokers.replicas }}"
  controllers: "{{ .Values.controllers.replicas }}"
  auth: "{{ .Values.auth.enabled }}"
  pods: {{ include "tidemark.podsChecksum" . | quote }}
  fixed-values: {{ include "tidemark.fixedValues" . | quote }}

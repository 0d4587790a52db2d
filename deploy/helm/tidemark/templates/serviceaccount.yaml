apiVersion: v1
kind: ServiceAccount
{{ include "tidemark.metadata" (list . "") }}
  annotations: {{ toJson .Values.serviceAccount.annotations }}
automountServiceAccountToken: false
{{- if and .Values.racks.enabled .Values.racks.kubectlImage }}
{{- $role := printf "%s.%s.zone" (include "tidemark.name" .) .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $role }}
  labels: {{- include "tidemark.labels" . | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $role }}
  labels: {{- include "tidemark.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $role }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "tidemark.name" . | quote }}, namespace: {{ quote .Release.Namespace }}}
{{- end }}

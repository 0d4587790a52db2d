{{- if .Values.admissionPolicy.enabled }}
{{- $name := include "tidemark.name" . }}
{{- $policy := printf "%s.%s.scaling" $name .Release.Namespace }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $policy }}
  labels: {{- include "tidemark.labels" . | nindent 4 }}
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ quote .Release.Namespace }}}
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets, statefulsets/scale]
        resourceNames: [{{ quote $name }}, {{ $name }}-controller]
  validations:
    # Only the chart changes the annotation together with the number.
    - expression: >-
        object.spec.?replicas == oldObject.spec.?replicas ||
        object.metadata.?annotations[?'tidemark.io/replicas'].orValue('') == string(object.spec.?replicas.orValue(0))
      message: Scale Tidemark with helm upgrade, which checks that the removed nodes have no replicas and no vote.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $policy }}
  labels: {{- include "tidemark.labels" . | nindent 4 }}
spec:
  policyName: {{ $policy }}
  validationActions: [Deny]
{{- end }}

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
{{- $policy = printf "%s.%s.watch" $name .Release.Namespace }}
---
# This policy allows everything, and is never deleted. When the last bound policy with StatefulSets as its parameters
# is deleted, the API server stops watching them until it restarts, and a later policy would get their old state.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $policy }}
  labels: {{- include "tidemark.labels" . | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep}
spec:
  paramKind: {apiVersion: apps/v1, kind: StatefulSet}
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets/scale]
        resourceNames: [{{ quote $name }}]
  validations:
    - expression: "true"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $policy }}
  labels: {{- include "tidemark.labels" . | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep}
spec:
  policyName: {{ $policy }}
  paramRef:
    name: {{ quote $name }}
    namespace: {{ quote .Release.Namespace }}
    parameterNotFoundAction: Allow
  validationActions: [Audit]
{{- if not (or .Values.pods.allowUnsafeRollout .Values.quorumRecovery) }}
{{- $policy = printf "%s.%s.rollout" $name .Release.Namespace }}
---
# The StatefulSet's controller repeats a deletion that was refused, so the rolling update continues by itself.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $policy }}
  labels: {{- include "tidemark.labels" . | nindent 4 }}
spec:
  paramKind: {apiVersion: apps/v1, kind: StatefulSet}
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ quote .Release.Namespace }}}
    objectSelector: {{- include "tidemark.nodeSelector" . | nindent 6 }}
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [pods]}
  variables:
    - name: isKept
      expression: >-
        oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.uid == params.metadata.uid) &&
        int(oldObject.metadata.labels[?'apps.kubernetes.io/pod-index'].orValue('0')) < params.spec.replicas
    - name: isReady
      expression: >-
        !has(oldObject.metadata.deletionTimestamp) &&
        oldObject.status.?conditions.orValue([]).exists(each, each.type == 'Ready' && each.status == 'True')
    # The controller deletes the first pod before it writes the new revision into the status.
    - name: isOutdated
      expression: >-
        params.status.?observedGeneration.orValue(0) != params.metadata.generation ||
        params.status.?updateRevision != oldObject.metadata.labels[?'controller-revision-hash']
  validations:
    - expression: >-
        !(variables.isKept && variables.isReady && variables.isOutdated) ||
        params.status.?availableReplicas.orValue(0) >= params.spec.replicas
      message: The rolling update waits until all pods are ready. To update a pod that is not ready, delete it.
{{- range $component, $suffix := include "tidemark.sets" . | fromYaml }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $policy }}.{{ $component }}
  labels: {{- include "tidemark.labels" $ | nindent 4 }}
spec:
  policyName: {{ $policy }}
  paramRef:
    name: {{ print $name $suffix | quote }}
    namespace: {{ quote $.Release.Namespace }}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
{{- end }}
{{- end }}
{{- end }}

{{- /* Takes the external values and a node port. */}}
{{- define "tidemark.exposure" -}}
{{- $external := first . }}
{{- $hasNodePorts := eq $external.type "NodePort" -}}
type: {{ $external.type }}
{{- if ne $external.type "ClusterIP" }}
{{- /* Local keeps the clients' addresses, but a fixed host need not be the machine of the pod. */}}
externalTrafficPolicy: {{ $external.trafficPolicy | default (and $hasNodePorts (ne $external.host "") | ternary "Cluster" "Local") }}
{{- end }}
{{- with $external.sourceRanges }}
loadBalancerSourceRanges: {{ toJson . }}
{{- end }}
ports:
  - {name: tcp-external, port: 9095{{ if $hasNodePorts }}, nodePort: {{ last . }}{{ end }}}
{{- end }}

{{- $external := .Values.external }}
{{- if $external.enabled }}
apiVersion: v1
kind: Service
{{ include "tidemark.metadata" (list . "-external") }}
  annotations: {{ toJson $external.bootstrapAnnotations }}
spec:
  {{- include "tidemark.exposure" (list $external $external.bootstrapNodePort) | nindent 2 }}
  selector: {{- include "tidemark.selector" . | nindent 4 }}
    app.kubernetes.io/component: broker
{{- range $index := until (int .Values.brokers.replicas) }}
---
apiVersion: v1
kind: Service
{{ include "tidemark.metadata" (list $ (printf "-external-%d" $index)) }}
  annotations: {{ toJson $external.annotations | replace "{index}" (toString $index) }}
spec:
  {{- include "tidemark.exposure" (list $external (add $external.firstNodePort $index)) | nindent 2 }}
  # A broker may lead partitions before it is ready.
  publishNotReadyAddresses: true
  selector: {{- include "tidemark.selector" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ include "tidemark.name" $ }}-{{ $index }}
{{- end }}
{{- end }}

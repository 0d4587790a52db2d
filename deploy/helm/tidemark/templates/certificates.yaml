{{- /* What the nodes' and the clients' certificate share. */}}
{{- define "tidemark.certificate" -}}
{{- $name := include "tidemark.name" . }}
{{- $service := print $name "." .Release.Namespace }}
{{- $hosts := list (print "*." (include "tidemark.domain" .)) (include "tidemark.bootstrapHost" .) (print $service ".svc") $service $name }}
{{- if and .Values.external.enabled (not .Values.external.tlsSecret) }}
{{- $hosts = append $hosts .Values.external.bootstrapHost }}
{{- range until (int .Values.brokers.replicas) }}
{{- $hosts = append $hosts (replace "{index}" (toString .) $.Values.external.host) }}
{{- end }}
{{- end }}
{{- $names := dict }}
{{- range compact $hosts | uniq }}
{{- $field := regexMatch "^[0-9.]+$" . | ternary "ipAddresses" "dnsNames" }}
{{- $_ := set $names $field (append (dig $field (list) $names) .) }}
{{- end -}}
commonName: {{ include "tidemark.commonName" . }}
privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always}
{{ toYaml $names }}
{{- end }}

{{- $name := include "tidemark.name" . }}
{{- if .Values.tls.certManager.enabled }}
# The nodes have their own authority: others could get a certificate with any subject from a shared one.
apiVersion: cert-manager.io/v1
kind: Issuer
{{ include "tidemark.metadata" (list . "-self-signed") }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "tidemark.metadata" (list . "-ca") }}
spec:
  isCA: true
  commonName: {{ $name }} authority
  duration: 175200h0m0s
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}
  secretName: {{ $name }}-ca
  issuerRef: {kind: Issuer, name: {{ $name }}-self-signed}
---
apiVersion: cert-manager.io/v1
kind: Issuer
{{ include "tidemark.metadata" (list . "-ca") }}
spec:
  ca: {secretName: {{ $name }}-ca}
---
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "tidemark.metadata" (list . "-nodes") }}
spec:
  {{- include "tidemark.certificate" . | nindent 2 }}
  usages: [digital signature, server auth, client auth]
  secretName: {{ $name }}-nodes-tls
  issuerRef: {kind: Issuer, name: {{ $name }}-ca}
{{- end }}
{{- with .Values.tls.certManager.issuerRef }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "tidemark.metadata" (list $ "-clients") }}
spec:
  {{- include "tidemark.certificate" $ | nindent 2 }}
  usages: [digital signature, server auth]
  secretName: {{ $name }}-clients-tls
  issuerRef: {{ toJson . }}
{{- end }}

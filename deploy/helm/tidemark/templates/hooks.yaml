{{- $jobs := dict "guard" "pre-upgrade,pre-rollback" "unregister" "post-upgrade,post-rollback" }}
{{- if or .Values.topics .Values.auth.users }}
{{- $_ := set $jobs "provision" "post-install,post-upgrade" }}
{{- end }}
{{- /* A rollback is a repair, and cannot be given other values. */}}
{{- if not .Values.pods.allowUnsafeRollout }}
{{- $_ := set $jobs "rollout" "pre-upgrade" }}
{{- end }}
{{- /* The other Jobs need running nodes, or would keep them running. */}}
{{- if .Values.quorumRecovery }}
{{- $jobs = pick $jobs "guard" }}
{{- end }}
{{- range $script, $events := $jobs }}
---
apiVersion: batch/v1
kind: Job
{{ include "tidemark.metadata" (list $ (print "-" $script)) }}
  annotations:
    helm.sh/hook: {{ $events }}
    helm.sh/hook-delete-policy: before-hook-creation
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 1800
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels: {{- include "tidemark.selector" $ | nindent 8 }}
        app.kubernetes.io/component: {{ $script }}
      annotations: {{ toJson $.Values.jobs.annotations }}
    spec: {{- include "tidemark.task" (list $ $script) | nindent 6 }}
{{- end }}
---
apiVersion: v1
kind: Pod
{{ include "tidemark.metadata" (list . "-test") }}
    app.kubernetes.io/component: test
  annotations:
    helm.sh/hook: test
    {{- with .Values.jobs.annotations }}{{ toYaml . | nindent 4 }}{{ end }}
spec: {{- include "tidemark.task" (list . "test") | nindent 2 }}

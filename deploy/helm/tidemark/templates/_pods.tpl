{{/* What the specs of all pods share. */}}
{{- define "tidemark.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext: {{- toYaml .Values.pods.securityContext | nindent 2 }}
{{- with .Values.pods.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "tidemark.restricted" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* What all containers of Tidemark's image share. Ends with the variables, so that more can follow. */}}
{{- define "tidemark.container" -}}
{{- $image := .Values.image }}
{{- $external := .Values.external -}}
image: "{{ $image.repository }}{{ if $image.digest }}@{{ $image.digest }}{{ else }}:{{ $image.tag | default .Chart.AppVersion }}{{ end }}"
imagePullPolicy: {{ $image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
{{ include "tidemark.restricted" . }}
env:
  - {name: TIDEMARK_COMMAND_CONFIG, value: /etc/tidemark/admin.properties}
  - {name: DOMAIN, value: {{ include "tidemark.domain" . }}}
  - {name: FIRST_BROKER_ID, value: "{{ int .Values.brokers.idOffset }}"}
  - {name: FIRST_CONTROLLER_ID, value: "{{ include "tidemark.firstControllerId" . }}"}
  - {name: CONTROLLERS, value: "{{ .Values.controllers.replicas }}"}
  {{- if $external.enabled }}
  {{- $isNodePort := and (eq $external.type "NodePort") (not $external.port) }}
  - {name: EXTERNAL_HOST, value: {{ quote $external.host }}}
  - {name: EXTERNAL_PORT, value: "{{ $isNodePort | ternary $external.firstNodePort ($external.port | default 9095) }}"}
  - {name: EXTERNAL_PORT_STEP, value: "{{ or $isNodePort $external.addIndexToPort | ternary 1 0 }}"}
  {{- end }}
{{- end }}

{{/* Changes whenever an upgrade restarts pods. */}}
{{- define "tidemark.podsChecksum" -}}
{{- $templates := list }}
{{- range include (print .Template.BasePath "/statefulsets.yaml") . | splitList "\n---\n" }}
{{- $templates = fromYaml . | dig "spec" "template" nil | append $templates }}
{{- end }}
{{- compact $templates | toJson | sha256sum }}
{{- end }}

{{/*
The spec of a pod that runs files/SCRIPT.sh once; takes the root and SCRIPT. Argo CD runs the guards before anything else
exists, so the script is an argument, their volumes are optional, and the service account is the default one.
*/}}
{{- define "tidemark.task" -}}
{{- $ := first . }}
{{- $script := last . }}
{{- $isGuard := has $script (list "guard" "rollout") }}
{{- $users := and (eq $script "provision") $.Values.auth.users }}
{{- include "tidemark.pod" $ }}
restartPolicy: Never
nodeSelector: {{ toJson $.Values.brokers.nodeSelector }}
tolerations: {{ toJson $.Values.brokers.tolerations }}
containers:
  - name: {{ $script }}
    command:
      - bash
      - -c
      - | {{- $.Files.Get (printf "files/%s.sh" $script) | trim | nindent 8 }}
    {{- include "tidemark.container" $ | nindent 4 }}
      - {name: NAME, value: {{ include "tidemark.name" $ | quote }}}
      - {name: BROKERS, value: "{{ $.Values.brokers.replicas }}"}
      {{- if eq $script "provision" }}
      - {name: CONFIRMED_TOPICS, value: "{{ range $.Values.topics }}{{ if .confirmDeletion }}{{ .name }} {{ end }}{{ end }}"}
      {{- end }}
      {{- if $isGuard }}
      - {name: FIXED_VALUES, value: {{ include "tidemark.fixedValues" $ | quote }}}
      - {name: AUTH, value: "{{ $.Values.auth.enabled }}"}
      - {name: AUTH_ALLOW_REMOVAL, value: "{{ $.Values.auth.allowRemoval }}"}
      - {name: SEPARATE_CONTROLLERS, value: "{{ $.Values.controllers.separate }}"}
      - {name: PODS, value: {{ include "tidemark.podsChecksum" $ | quote }}}
      - {name: RUNNING, value: /etc/tidemark-layout}
      {{- end }}
    resources: {{ toJson $.Values.jobs.resources }}
    volumeMounts:
      - {name: tmp, mountPath: /tmp}
      - {name: config, mountPath: /etc/tidemark, readOnly: true}
      {{- if $isGuard }}
      - {name: layout, mountPath: /etc/tidemark-layout, readOnly: true}
      {{- end }}
      {{- if $.Values.tls.enabled }}
      - {name: tls, mountPath: /etc/tidemark-tls/nodes, readOnly: true}
      {{- end }}
      {{- if $users }}
      - {name: passwords, mountPath: /etc/tidemark-passwords, readOnly: true}
      {{- end }}
volumes:
  - {name: tmp, emptyDir: {}}
  - name: config
    configMap: {name: {{ include "tidemark.name" $ | quote }}, optional: {{ $isGuard }}}
  {{- if $isGuard }}
  - name: layout
    configMap: {name: {{ include "tidemark.layoutName" $ }}, optional: true}
  {{- end }}
  {{- with (include "tidemark.certificates" $ | fromYaml).nodes }}
  - name: tls
    secret: {secretName: {{ quote . }}, optional: {{ $isGuard }}}
  {{- end }}
  {{- with $users }}
  - name: passwords
    projected:
      sources:
        {{- range . }}
        - secret:
            name: {{ quote .existingSecret }}
            items: [{key: {{ .key | default "password" | quote }}, path: {{ quote .name }}}]
        {{- end }}
  {{- end }}
{{- end }}

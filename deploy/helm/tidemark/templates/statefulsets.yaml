{{- $name := include "tidemark.name" . }}
{{- $pods := .Values.pods }}
{{- $racks := .Values.racks }}
{{- $certificates := include "tidemark.certificates" . | fromYaml }}
{{- range $component, $suffix := include "tidemark.sets" . | fromYaml }}
{{- $set := get $.Values (print $component "s") }}
{{- $isBroker := eq $component "broker" }}
{{- $labels := set (include "tidemark.selector" $ | fromYaml) "app.kubernetes.io/component" $component }}
{{- $readsNode := and $isBroker $racks.enabled $racks.kubectlImage }}
---
apiVersion: apps/v1
kind: StatefulSet
{{ include "tidemark.metadata" (list $ $suffix) }}
  annotations:
    tidemark.io/replicas: "{{ $set.replicas }}"
spec:
  replicas: {{ $set.replicas }}
  serviceName: {{ $name }}-nodes
  # No pod is ready before the quorum has formed. The Job "rollout" and the admission policy make up for the check of
  # the other pods, which a rolling update then leaves out.
  podManagementPolicy: Parallel
  minReadySeconds: {{ int $pods.minReadySeconds }}
  selector:
    matchLabels: {{ toJson $labels }}
  template:
    metadata:
      labels: {{ merge (dict) $labels $pods.labels | toJson }}
      annotations:
        kubectl.kubernetes.io/default-container: tidemark
        checksum/config: {{ print (include "tidemark.serverProperties" (list $ $component)) ($.Files.Get "files/start.sh") | sha256sum | quote }}
        {{- with $pods.annotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      {{- include "tidemark.pod" $ | nindent 6 }}
      serviceAccountName: {{ quote $name }}
      terminationGracePeriodSeconds: {{ int $pods.terminationGracePeriodSeconds }}
      nodeSelector: {{ toJson $set.nodeSelector }}
      tolerations: {{ toJson $set.tolerations }}
      {{- $affinity := deepCopy $set.affinity }}
      {{- if $pods.onePerMachine }}
      {{- $required := "requiredDuringSchedulingIgnoredDuringExecution" }}
      {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" $labels) }}
      {{- $terms := append (dig "podAntiAffinity" $required (list) $affinity) $term }}
      {{- $affinity = mergeOverwrite $affinity (dict "podAntiAffinity" (dict $required $terms)) }}
      {{- end }}
      affinity: {{ toJson $affinity }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ $racks.enabled | ternary "DoNotSchedule" "ScheduleAnyway" }}
          labelSelector:
            matchLabels: {{ toJson $labels }}
      {{- if $readsNode }}
      initContainers:
        - name: zone
          image: {{ quote $racks.kubectlImage }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          command:
            - sh
            - -c
            - kubectl get node "$MACHINE" -o 'jsonpath={.metadata.labels.topology\.kubernetes\.io/zone}' > /tmp/zone
          env:
            - {name: MACHINE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
          {{- include "tidemark.restricted" $ | nindent 10 }}
          resources: {{ toJson $.Values.jobs.resources }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      {{- end }}
      containers:
        - name: tidemark
          command: [bash, /etc/tidemark/start.sh]
          {{- include "tidemark.container" $ | nindent 10 }}
            - {name: COMPONENT, value: {{ $component }}}
            - {name: VOLUME, value: /var/lib/tidemark}
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: HOST_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
            {{- if $readsNode }}
            - {name: ZONE_FILE, value: /tmp/zone}
            {{- else if and $isBroker $racks.enabled }}
            - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
            {{- end }}
            {{- with and $isBroker $.Values.tieredStorage.enabled $.Values.tieredStorage.existingSecret }}
            - {name: AWS_ACCESS_KEY_ID, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: AWS_ACCESS_KEY_ID}}}
            - {name: AWS_SECRET_ACCESS_KEY, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: AWS_SECRET_ACCESS_KEY}}}
            {{- end }}
            {{- with $pods.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - {name: metrics, containerPort: 9404}
            {{- if $isBroker }}
            - {name: clients, containerPort: 9092}
            {{- end }}
          {{- if not $.Values.quorumRecovery }}
          # A node is live while it recovers its logs or waits for others, however long that takes.
          startupProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 450
          livenessProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          {{- end }}
          readinessProbe:
            httpGet: {path: /health/ready, port: metrics}
            periodSeconds: 3
            timeoutSeconds: 5
          resources: {{ toJson $set.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/tidemark}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /etc/tidemark, readOnly: true}
            {{- range $use, $_ := $certificates }}
            - {name: tls-{{ $use }}, mountPath: /etc/tidemark-tls/{{ $use }}, readOnly: true}
            {{- end }}
            {{- with $pods.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: config, configMap: {name: {{ quote $name }}}}
        {{- range $use, $secret := $certificates }}
        - {name: tls-{{ $use }}, secret: {secretName: {{ quote $secret }}}}
        {{- end }}
        {{- if $readsNode }}
        - name: token
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt}
        {{- end }}
        {{- with $pods.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $set.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ $set.storage.size }}}
{{- if $.Values.disruptionBudget.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "tidemark.metadata" (list $ $suffix) }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ toJson $labels }}
{{- end }}
{{- end }}

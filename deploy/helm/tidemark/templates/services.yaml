apiVersion: v1
kind: Service
{{ include "tidemark.metadata" (list . "") }}
spec:
  selector: {{- include "tidemark.selector" . | nindent 4 }}
    app.kubernetes.io/component: broker
  {{- if .Values.registry.enabled }}
  # A session of the console exists on one node.
  sessionAffinity: ClientIP
  {{- end }}
  ports:
    - {name: tcp-clients, port: 9092}
    {{- if .Values.registry.enabled }}
    - {name: registry, port: 8081}
    {{- end }}
---
apiVersion: v1
kind: Service
{{ include "tidemark.metadata" (list . "-nodes") }}
spec:
  clusterIP: None
  # Nodes must find each other to become ready.
  publishNotReadyAddresses: true
  selector: {{- include "tidemark.selector" . | nindent 4 }}
  ports:
    - {name: tcp-clients, port: 9092}
    - {name: tcp-controller, port: 9093}
    - {name: tcp-brokers, port: 9094}

apiVersion: v2
name: tidemark
description: A cluster of Tidemark, a broker for Kafka's clients, without an operator
type: application
version: 1.2.0
appVersion: 1.2.0
kubeVersion: ">=1.30.0-0"

apiVersion: v2
name: tidemark
description: A cluster of Tidemark, a broker for Kafka's clients, without an operator
type: application
version: 2.0.0-SNAPSHOT
appVersion: 2.0.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"

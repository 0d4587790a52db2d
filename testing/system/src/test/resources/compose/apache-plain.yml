# The log directory and the health check that are usual with apache/kafka, in a hardened container.
services:
  broker:
    image: ${IMAGE}
    user: "4711:4711"
    read_only: true
    cap_drop: [ALL]
    healthcheck:
      test: /opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server broker:29092
    ports: ["127.0.0.1:${PORT_1}:9094"]
    volumes: ["data:/tmp/kraft-combined-logs"]
    environment:
      CLUSTER_ID: ${CLUSTER_ID}
      KAFKA_HEAP_OPTS: ${HEAP_OPTS}
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:29093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: INSIDE://broker:29092,CONTROLLER://broker:29093,OUTSIDE://:9094
      KAFKA_ADVERTISED_LISTENERS: INSIDE://broker:29092,OUTSIDE://localhost:${PORT_1}
      KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT
      KAFKA_LOG_DIRS: /tmp/kraft-combined-logs
volumes:
  data:

# A mounted server.properties with mutual TLS, whose process.roles a variable overrides.
services:
  broker:
    image: ${IMAGE}
    ports: ["127.0.0.1:${PORT_1}:9094"]
    volumes: ["data:/var/lib/kafka/data", "./secrets:/etc/kafka/secrets:ro", "./secrets:/mnt/shared/config:ro"]
    environment:
      CLUSTER_ID: ${CLUSTER_ID}
      KAFKA_HEAP_OPTS: ${HEAP_OPTS}
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:29093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: INSIDE://broker:29092,CONTROLLER://broker:29093,OUTSIDE://:9094
      KAFKA_ADVERTISED_LISTENERS: INSIDE://broker:29092,OUTSIDE://localhost:${PORT_1}
volumes:
  data:

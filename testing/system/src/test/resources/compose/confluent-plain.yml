# The health checks and the init container that are usual with confluentinc/cp-kafka.
services:
  broker:
    image: ${IMAGE}
    healthcheck:
      test: nc -z broker 29092 && cub kafka-ready -b broker:29092 1 20 && /bin/kafka-cluster cluster-id -b broker:29092
      timeout: 60s
    ports: ["127.0.0.1:${PORT_1}:9094"]
    volumes: ["data:/var/lib/kafka/data"]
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
      KAFKA_JMX_PORT: 9101
      KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: "false"
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
  init:
    image: ${IMAGE}
    command: sh -c "kafka-topics --bootstrap-server broker:29092 --create --if-not-exists --topic orders"
volumes:
  data:

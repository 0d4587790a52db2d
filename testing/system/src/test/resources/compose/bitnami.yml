# A controller and a broker, as for bitnami/kafka.
x-common: &common
  ALLOW_PLAINTEXT_LISTENER: "yes"
  KAFKA_ENABLE_KRAFT: "yes"
  KAFKA_KRAFT_CLUSTER_ID: ${CLUSTER_ID}
  KAFKA_HEAP_OPTS: ${HEAP_OPTS}
  KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@controller:9093
  KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,OUTSIDE:PLAINTEXT
services:
  controller:
    image: ${IMAGE}
    volumes: ["metadata:/bitnami"]
    environment:
      <<: *common
      KAFKA_CFG_NODE_ID: 0
      KAFKA_CFG_PROCESS_ROLES: controller
      KAFKA_CFG_LISTENERS: CONTROLLER://:9093
  broker:
    image: ${IMAGE}
    user: "1001"
    depends_on: [controller]
    ports: ["127.0.0.1:${PORT_1}:9094"]
    volumes: ["data:/bitnami/kafka"]
    environment:
      <<: *common
      KAFKA_CFG_NODE_ID: 7
      KAFKA_CFG_PROCESS_ROLES: broker
      KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,OUTSIDE://:9094
      KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://:9092,OUTSIDE://localhost:${PORT_1}
volumes:
  metadata:
  data:

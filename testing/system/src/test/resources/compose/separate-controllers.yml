# Three controllers, and three brokers whose listeners follow from the advertised ones, as for both images.
x-common: &common
  CLUSTER_ID: ${CLUSTER_ID}
  KAFKA_HEAP_OPTS: ${HEAP_OPTS}
  KAFKA_PROCESS_ROLES: broker
  KAFKA_CONTROLLER_QUORUM_VOTERS: 4@controller-4:9093,5@controller-5:9093,6@controller-6:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: IN-HOUSE
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,IN-HOUSE:PLAINTEXT,OUTSIDE:PLAINTEXT
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
services:
  broker-1:
    image: ${IMAGE}
    ports: ["127.0.0.1:${PORT_1}:${PORT_1}"]
    volumes: ["data-1:/var/lib/kafka/data"]
    environment:
      <<: *common
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: IN-HOUSE://broker-1:19092,OUTSIDE://localhost:${PORT_1}
  broker-2:
    image: ${IMAGE}
    ports: ["127.0.0.1:${PORT_2}:${PORT_2}"]
    volumes: ["data-2:/var/lib/kafka/data"]
    environment:
      <<: *common
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: IN-HOUSE://broker-2:19092,OUTSIDE://localhost:${PORT_2}
  broker-3:
    image: ${IMAGE}
    ports: ["127.0.0.1:${PORT_3}:${PORT_3}"]
    volumes: ["data-3:/var/lib/kafka/data"]
    environment:
      <<: *common
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: IN-HOUSE://broker-3:19092,OUTSIDE://localhost:${PORT_3}
  controller-4:
    image: ${IMAGE}
    volumes: ["data-4:/var/lib/kafka/data"]
    environment:
      <<: *common
      KAFKA_NODE_ID: 4
      KAFKA_PROCESS_ROLES: controller
      KAFKA_LISTENERS: CONTROLLER://:9093
  controller-5:
    image: ${IMAGE}
    volumes: ["data-5:/var/lib/kafka/data"]
    environment:
      <<: *common
      KAFKA_NODE_ID: 5
      KAFKA_PROCESS_ROLES: controller
      KAFKA_LISTENERS: CONTROLLER://:9093
  controller-6:
    image: ${IMAGE}
    volumes: ["data-6:/var/lib/kafka/data"]
    environment:
      <<: *common
      KAFKA_NODE_ID: 6
      KAFKA_PROCESS_ROLES: controller
      KAFKA_LISTENERS: CONTROLLER://:9093
volumes:
  data-1:
  data-2:
  data-3:
  data-4:
  data-5:
  data-6:

# Three nodes with both roles and mutual TLS, as for both images.
x-common: &common
  CLUSTER_ID: ${CLUSTER_ID}
  KAFKA_HEAP_OPTS: ${HEAP_OPTS}
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker-1:9093,2@broker-2:9093,3@broker-3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: IN-HOUSE
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,IN-HOUSE:SSL,OUTSIDE:SSL
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_SSL_KEYSTORE_FILENAME: broker.jks
  KAFKA_SSL_KEYSTORE_CREDENTIALS: password
  KAFKA_SSL_KEY_CREDENTIALS: password
  KAFKA_SSL_TRUSTSTORE_FILENAME: authority.jks
  KAFKA_SSL_TRUSTSTORE_CREDENTIALS: password
  KAFKA_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM: ""
  KAFKA_SSL_CLIENT_AUTH: required
services:
  broker-1:
    image: ${IMAGE}
    ports: ["127.0.0.1:${PORT_1}:${PORT_1}"]
    volumes: ["data-1:/var/lib/kafka/data", "./secrets:/etc/kafka/secrets:ro"]
    environment:
      <<: *common
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: IN-HOUSE://broker-1:19092,OUTSIDE://localhost:${PORT_1}
      KAFKA_LISTENERS: IN-HOUSE://:19092,CONTROLLER://:9093,OUTSIDE://:${PORT_1}
  broker-2:
    image: ${IMAGE}
    ports: ["127.0.0.1:${PORT_2}:${PORT_2}"]
    volumes: ["data-2:/var/lib/kafka/data", "./secrets:/etc/kafka/secrets:ro"]
    environment:
      <<: *common
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: IN-HOUSE://broker-2:19092,OUTSIDE://localhost:${PORT_2}
      KAFKA_LISTENERS: IN-HOUSE://:19092,CONTROLLER://:9093,OUTSIDE://:${PORT_2}
  broker-3:
    image: ${IMAGE}
    ports: ["127.0.0.1:${PORT_3}:${PORT_3}"]
    volumes: ["data-3:/var/lib/kafka/data", "./secrets:/etc/kafka/secrets:ro"]
    environment:
      <<: *common
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: IN-HOUSE://broker-3:19092,OUTSIDE://localhost:${PORT_3}
      KAFKA_LISTENERS: IN-HOUSE://:19092,CONTROLLER://:9093,OUTSIDE://:${PORT_3}
volumes:
  data-1:
  data-2:
  data-3:

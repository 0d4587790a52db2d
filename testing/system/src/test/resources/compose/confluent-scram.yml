# SCRAM over TLS, with a first user that is added between the steps of the image.
services:
  broker:
    image: ${IMAGE}
    command:
      - bash
      - -ec
      - |
        sed -i /ZOOKEEPER/d /etc/confluent/docker/configure
        user='SCRAM-SHA-256=[name=shop,password=secret]'
        echo "kafka-storage format -g -t $$CLUSTER_ID -c /etc/kafka/kafka.properties -S '$$user'" >> /etc/confluent/docker/ensure
        exec /etc/confluent/docker/run
    ports: ["127.0.0.1:${PORT_1}:9094"]
    volumes: ["data:/var/lib/kafka/data", "./secrets:/etc/kafka/secrets:ro"]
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
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INSIDE:SASL_SSL,OUTSIDE:SASL_SSL
      KAFKA_SSL_KEYSTORE_FILENAME: broker.jks
      KAFKA_SSL_KEYSTORE_CREDENTIALS: password
      KAFKA_SSL_KEY_CREDENTIALS: password
      KAFKA_SSL_TRUSTSTORE_FILENAME: authority.jks
      KAFKA_SSL_TRUSTSTORE_CREDENTIALS: password
      KAFKA_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM: ""
      KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/secrets/scram.conf
      KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-256
      KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: SCRAM-SHA-256
volumes:
  data:

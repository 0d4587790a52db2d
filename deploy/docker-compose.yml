# Three nodes, each a broker and a controller, each with a volume of its own. "scripts/compose up -d" at the project's
# root makes what is needed and brings them up, and compose.yaml there extends them for a machine that has only Docker.
# docs/getting-started/containers.md tells more.
#
#   clients on this machine    127.0.0.1:19092,127.0.0.1:29092,127.0.0.1:39092
#   clients in containers      tidemark-1:9092,tidemark-2:9092,tidemark-3:9092, in the network tidemark
#   the console                http://127.0.0.1:8081/console/
#   the schema registry        http://127.0.0.1:8081 (8181, 8281); in containers http://tidemark-1:8081
#   records over HTTP          http://127.0.0.1:8081/topics
#
# "scripts/compose --profile secure up -d secure" brings up another cluster instead, with TLS on all paths, users and ACLs.
#
#   clients on this machine    127.0.0.1:19094,127.0.0.1:29094,127.0.0.1:39094
#   clients in containers      secure-1:9092,secure-2:9092,secure-3:9092
#   the console                https://127.0.0.1:18081/console/
#   the schema registry        https://127.0.0.1:18081 (18181, 18281); in containers https://secure-1:8081
#
# "scripts/compose --profile monitoring up -d" brings up Prometheus as well, at http://127.0.0.1:9090, and Grafana at
# http://127.0.0.1:3000.
#
# TIDEMARK_IMAGE, TIDEMARK_PORT_1 to _3 and TIDEMARK_HTTP_PORT_1 to _3 choose other names and ports, TIDEMARK_MEMORY the
# memory of each node, KAFKA_HEAP_OPTS its heap, and CLUSTER_ID the id of a new cluster.

x-logging: &logging
  driver: json-file
  options:
    max-size: 20m
    max-file: "5"

x-node: &node
  image: ${TIDEMARK_IMAGE:-tidemark}
  # Also after a reboot, but not after "docker stop" and "docker kill".
  restart: unless-stopped
  # The heap, and beside it the page cache of what consumers read.
  mem_limit: ${TIDEMARK_MEMORY:-2g}
  logging: *logging
  # A stop usually takes a second or two. With slow disks or followers it may take 7.5 minutes.
  stop_grace_period: 480s
  networks:
    - tidemark

x-cluster: &cluster
  CLUSTER_ID: ${CLUSTER_ID:-}
  KAFKA_HEAP_OPTS: ${KAFKA_HEAP_OPTS:-}
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:9092,HOST://0.0.0.0:19092,CONTROLLER://0.0.0.0:9093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@tidemark-1:9093,2@tidemark-2:9093,3@tidemark-3:9093
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_NUM_PARTITIONS: 3
  KAFKA_METRICS_LISTENER: 0.0.0.0:9404
  KAFKA_HTTP_LISTENER: http://0.0.0.0:8081
  KAFKA_HTTP_RECORDS_ENABLE: "true"

x-secure-node: &secure-node
  <<: *node
  profiles:
    - secure
  depends_on:
    security:
      condition: service_completed_successfully
  environment:
    KAFKA_HEAP_OPTS: ${KAFKA_HEAP_OPTS:-}
    TIDEMARK_HEALTH_PORT: 9095

services:
  tidemark-1:
    <<: *node
    # Builds the image for its cluster. Compose builds in parallel, and two builds of one tag can collide.
    build: .
    ports:
      - 127.0.0.1:${TIDEMARK_PORT_1:-19092}:19092
      - 127.0.0.1:${TIDEMARK_HTTP_PORT_1:-8081}:8081
    volumes:
      - data-1:/var/lib/tidemark
    environment:
      <<: *cluster
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://tidemark-1:9092,HOST://127.0.0.1:${TIDEMARK_PORT_1:-19092}

  tidemark-2:
    <<: *node
    ports:
      - 127.0.0.1:${TIDEMARK_PORT_2:-29092}:19092
      - 127.0.0.1:${TIDEMARK_HTTP_PORT_2:-8181}:8081
    volumes:
      - data-2:/var/lib/tidemark
    environment:
      <<: *cluster
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://tidemark-2:9092,HOST://127.0.0.1:${TIDEMARK_PORT_2:-29092}

  tidemark-3:
    <<: *node
    ports:
      - 127.0.0.1:${TIDEMARK_PORT_3:-39092}:19092
      - 127.0.0.1:${TIDEMARK_HTTP_PORT_3:-8281}:8081
    volumes:
      - data-3:/var/lib/tidemark
    environment:
      <<: *cluster
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://tidemark-3:9092,HOST://127.0.0.1:${TIDEMARK_PORT_3:-39092}

  prometheus:
    profiles:
      - monitoring
    image: ${TIDEMARK_IMAGE:-tidemark}-prometheus
    build: monitoring
    restart: unless-stopped
    mem_limit: 1g
    logging: *logging
    networks:
      - tidemark
    ports:
      - 127.0.0.1:${PROMETHEUS_PORT:-9090}:9090
    volumes:
      - ./monitoring/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./monitoring/alerts.yml:/etc/prometheus/alerts.yml:ro
      - prometheus:/var/lib/prometheus/metrics2

  grafana:
    profiles:
      - monitoring
    image: grafana/grafana:13.3.1
    restart: unless-stopped
    mem_limit: 512m
    logging: *logging
    networks:
      - tidemark
    ports:
      - 127.0.0.1:${GRAFANA_PORT:-3000}:3000
    volumes:
      - ./monitoring/grafana/datasources.yml:/etc/grafana/provisioning/datasources/tidemark.yml:ro
      - ./monitoring/grafana/dashboards.yml:/etc/grafana/provisioning/dashboards/tidemark.yml:ro
      - ./monitoring/grafana-dashboard.json:/etc/grafana/dashboards/tidemark.json:ro
    environment:
      # Everybody on this machine may look. There is no user, so nobody can log in and change anything.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_AUTH_BASIC_ENABLED: "false"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/tidemark.json
      GF_ANALYTICS_REPORTING_ENABLED: "false"

  # Writes certificates, the administrator's password and the nodes' files, where they are missing.
  security:
    <<: *node
    build: .
    profiles:
      - secure
    restart: "no"
    healthcheck:
      disable: true
    volumes:
      - security:/etc/tidemark
    command: security init secure-1,127.0.0.1 secure-2,127.0.0.1 secure-3,127.0.0.1 --dir /etc/tidemark --data-dir /var/lib/tidemark

  secure-1:
    <<: *secure-node
    ports:
      - 127.0.0.1:19094:19094
      - 127.0.0.1:18081:8081
    volumes:
      - security:/etc/tidemark:ro
      - secure-data-1:/var/lib/tidemark
    # The listener HOST is for clients on this machine, where the container's name does not resolve.
    command:
      - node
      - /etc/tidemark/node-1/server.properties
      - --override=listeners=CLIENTS://:9092,CONTROLLER://:9093,BROKERS://:9094,HOST://:19094
      - --override=advertised.listeners=CLIENTS://secure-1:9092,BROKERS://secure-1:9094,HOST://127.0.0.1:19094
      - --override=listener.security.protocol.map=CLIENTS:SASL_SSL,HOST:SASL_SSL,BROKERS:SSL,CONTROLLER:SSL
      - --override=metrics.listener=0.0.0.0:9404
      - --override=http.listener=https://:8081
      - --override=http.records.enable=true

  secure-2:
    <<: *secure-node
    ports:
      - 127.0.0.1:29094:29094
      - 127.0.0.1:18181:8081
    volumes:
      - security:/etc/tidemark:ro
      - secure-data-2:/var/lib/tidemark
    # The listener HOST is for clients on this machine, where the container's name does not resolve.
    command:
      - node
      - /etc/tidemark/node-2/server.properties
      - --override=listeners=CLIENTS://:9092,CONTROLLER://:9093,BROKERS://:9094,HOST://:29094
      - --override=advertised.listeners=CLIENTS://secure-2:9092,BROKERS://secure-2:9094,HOST://127.0.0.1:29094
      - --override=listener.security.protocol.map=CLIENTS:SASL_SSL,HOST:SASL_SSL,BROKERS:SSL,CONTROLLER:SSL
      - --override=metrics.listener=0.0.0.0:9404
      - --override=http.listener=https://:8081
      - --override=http.records.enable=true

  secure-3:
    <<: *secure-node
    ports:
      - 127.0.0.1:39094:39094
      - 127.0.0.1:18281:8081
    volumes:
      - security:/etc/tidemark:ro
      - secure-data-3:/var/lib/tidemark
    # The listener HOST is for clients on this machine, where the container's name does not resolve.
    command:
      - node
      - /etc/tidemark/node-3/server.properties
      - --override=listeners=CLIENTS://:9092,CONTROLLER://:9093,BROKERS://:9094,HOST://:39094
      - --override=advertised.listeners=CLIENTS://secure-3:9092,BROKERS://secure-3:9094,HOST://127.0.0.1:39094
      - --override=listener.security.protocol.map=CLIENTS:SASL_SSL,HOST:SASL_SSL,BROKERS:SSL,CONTROLLER:SSL
      - --override=metrics.listener=0.0.0.0:9404
      - --override=http.listener=https://:8081
      - --override=http.records.enable=true

  # Ends when the cluster is healthy.
  secure:
    <<: *node
    profiles:
      - secure
    restart: "no"
    healthcheck:
      disable: true
    depends_on:
      - secure-1
      - secure-2
      - secure-3
    volumes:
      - security:/etc/tidemark:ro
    command: cluster status --wait 120s --command-config /etc/tidemark/admin.properties

networks:
  tidemark:

volumes:
  prometheus:
  data-1:
  data-2:
  data-3:
  security:
  secure-data-1:
  secure-data-2:
  secure-data-3:

# "docker compose up" compiles Tidemark in a container and starts three nodes. It needs nothing but Docker.
#
#   clients on this machine    127.0.0.1:19092,127.0.0.1:29092,127.0.0.1:39092
#   the console                http://127.0.0.1:8081/console/
#   records over HTTP          http://127.0.0.1:8081/topics
#
# deploy/docker-compose.yml defines the services, and docs/getting-started/containers.md describes them.

services:
  tidemark-1:
    extends: {file: deploy/docker-compose.yml, service: tidemark-1}
    pull_policy: never
    build:
      context: .
      dockerfile: deploy/Dockerfile
      args:
        BUILD_IMAGE: ${TIDEMARK_BUILD_IMAGE:-maven:3.10-eclipse-temurin-25}

  tidemark-2:
    extends: {file: deploy/docker-compose.yml, service: tidemark-2}
    pull_policy: never

  tidemark-3:
    extends: {file: deploy/docker-compose.yml, service: tidemark-3}
    pull_policy: never

  prometheus:
    extends: {file: deploy/docker-compose.yml, service: prometheus}
    profiles: [monitoring]

  grafana:
    extends: {file: deploy/docker-compose.yml, service: grafana}
    profiles: [monitoring]

networks:
  tidemark:

volumes:
  data-1:
  data-2:
  data-3:
  prometheus:

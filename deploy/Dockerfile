# A node of Tidemark; docs/reference/image.md says how to configure it. There are two ways to build it:
#
#   docker compose build               compiles the sources: the context is the project's root, and BUILD_IMAGE has Maven
#   docker build -t tidemark deploy    takes the distribution that scripts/build has made
ARG BUILD_IMAGE=eclipse-temurin:25-jre

FROM $BUILD_IMAGE AS build
# Without BuildKit this stage remains as an untagged image, which "docker image prune" can select by its label.
LABEL io.tidemark.stage=build
WORKDIR /context
COPY . .
RUN if [ -f pom.xml ]; then bash deploy/docker/assemble --compile; else bash docker/assemble; fi

FROM eclipse-temurin:25-jre
ENV TIDEMARK_CONTAINER=true LC_ALL=C.UTF-8
COPY --from=build /opt/tidemark /opt/tidemark
RUN /opt/tidemark/docker/install

USER 10001
WORKDIR /opt/tidemark
VOLUME /var/lib/tidemark
EXPOSE 9092 8081

# The node takes SIGTERM as its order to hand over and stop; the entrypoint makes place for it by exec.
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=5s --timeout=4s --start-period=60s --retries=3 CMD ["/opt/tidemark/bin/tidemark-health"]
ENTRYPOINT ["/opt/tidemark/bin/entrypoint"]

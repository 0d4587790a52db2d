# A node of Tidemark. Built from this directory once scripts/build has made the distribution in target/tidemark:
# "scripts/compose up -d" does both. docs/reference/image.md says how to configure it.
FROM eclipse-temurin:25-jre

ENV TIDEMARK_CONTAINER=true LC_ALL=C.UTF-8
COPY target/tidemark /opt/tidemark
COPY docker /opt/tidemark/docker
RUN /opt/tidemark/docker/install

USER 10001
WORKDIR /opt/tidemark
VOLUME /var/lib/tidemark
EXPOSE 9092 8081

# The node takes SIGTERM as its order to hand over and stop; the entrypoint makes place for it by exec.
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=5s --timeout=4s --start-period=60s --retries=3 CMD ["/opt/tidemark/bin/tidemark-health"]
ENTRYPOINT ["/opt/tidemark/bin/entrypoint"]

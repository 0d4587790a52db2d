# A node of Tidemark. Built from this directory once scripts/build has made the distribution in target/tidemark:
# "scripts/compose up -d" does both. docs/getting-started/containers.md says how to configure it.
FROM eclipse-temurin:25-jre

# A number that no base image has given away, so that volumes belong to the same user on every host.
RUN groupadd --gid 10001 tidemark \
 && useradd --uid 10001 --gid tidemark --no-create-home --home-dir /opt/tidemark --shell /usr/sbin/nologin tidemark \
 && mkdir -p /var/lib/tidemark /etc/tidemark \
 && chown tidemark:tidemark /var/lib/tidemark /etc/tidemark

COPY target/tidemark /opt/tidemark
COPY docker/entrypoint /opt/tidemark/bin/

USER tidemark
WORKDIR /opt/tidemark
VOLUME /var/lib/tidemark
EXPOSE 9092 8081

# The node takes SIGTERM as its order to hand over and stop; the entrypoint makes place for it by exec.
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=5s --timeout=4s --start-period=60s --retries=3 CMD ["/opt/tidemark/bin/tidemark-health"]
ENTRYPOINT ["/opt/tidemark/bin/entrypoint"]

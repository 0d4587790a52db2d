package io.tidemark.deploy.security;

import java.nio.file.Path;

/**
 * Writes the {@code server.properties} of a node whose listeners all have TLS: clients log in with a password, brokers
 * and controllers with their certificates.
 *
 * @param quorum names the controllers
 * @param firstUsers the value of {@code initial.scram.credentials}; may be empty
 * @param nodeCount how many nodes a new cluster has; 0 for further nodes, which inherit their replication
 */
record NodeProperties(QuorumLine quorum, String firstUsers, int nodeCount) {
    private static final int REPLICAS = 3;

    /**
     * Returns the text.
     *
     * @param directory the directory of the node's files on its machine
     * @param data the directory of its data there
     */
    String text(PlannedNode node, Path directory, Path data) {
        boolean isController = quorum.isController(node);
        return """
                # Node %1$d of a cluster with TLS on all paths. 'tidemark security init' wrote this file, and never
                # writes it again: change what you like. docs/operations/security.md explains it.
                process.roles=%2$s
                node.id=%1$d
                log.dirs=%3$s
                %4$s
                """
                .formatted(node.id(), isController ? "broker,controller" : "broker", data, replicas())
                + listeners(node, isController) + tls(directory) + access(isController);
    }

    private String replicas() {
        return nodeCount >= REPLICAS ? """
                default.replication.factor=3
                min.insync.replicas=2"""
                : "# By default, a new topic gets a replica on each broker, up to three.";
    }

    private String listeners(PlannedNode node, boolean isController) {
        return """

                # Clients log in with a password, brokers and controllers with their certificates.
                listeners=CLIENTS://%1$s,BROKERS://%2$s%3$s
                advertised.listeners=CLIENTS://%4$s,BROKERS://%5$s
                listener.security.protocol.map=CLIENTS:SASL_SSL,BROKERS:SSL,CONTROLLER:SSL
                inter.broker.listener.name=BROKERS
                controller.listener.names=CONTROLLER
                %6$s
                # Answers bin/tidemark-health, and nothing else.
                health.listener=127.0.0.1:%7$d
                # Metrics for Prometheus (/metrics) and health checks (/health/live, /health/ready), without a login;
                # docs/operations/monitoring.md describes them.
                metrics.listener=127.0.0.1:%8$d
                # The schema registry, with the logins of CLIENTS; see docs/operations/http.md.
                http.listener=https://%9$s
                """
                .formatted(node.binding(node.port()), node.binding(node.brokerPort()),
                        isController ? ",CONTROLLER://" + node.binding(node.controllerPort()) : "",
                        node.address(node.port()), node.address(node.brokerPort()), quorum, node.healthPort(),
                        node.metricsPort(), node.binding(node.httpPort()));
    }

    private static String tls(Path directory) {
        return """

                # The node reads both files again when they change.
                ssl.keystore.type=PEM
                ssl.keystore.location=%s
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                ssl.enabled.protocols=TLSv1.3
                listener.name.brokers.ssl.client.auth=required
                listener.name.controller.ssl.client.auth=required
                """.formatted(directory.resolve(ClusterFiles.NODE_KEY),
                directory.resolve(ClusterFiles.AUTHORITY));
    }

    private String access(boolean isController) {
        return """

                sasl.enabled.mechanisms=SCRAM-SHA-512
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:%1$s;User:CN=%1$s;User:CN=%2$s
                audit.enable=true
                """
                .formatted(ClusterFiles.ADMIN, ClusterFiles.NODE_NAME)
                + (!isController || firstUsers.isEmpty() ? "" : """
                        # The administrator's password, hashed. It counts only when the cluster is formed.
                        initial.scram.credentials=%s
                        """.formatted(firstUsers));
    }
}

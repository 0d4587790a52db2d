package io.tidemark.testing.faults.machine;

import static io.tidemark.testing.cluster.ChosenServers.KAFKA_JARS;

import io.tidemark.deploy.node.ProductVersion;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.NodeLauncher;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The product whose nodes a run uses. */
public enum Product {
    /** The built distribution. */
    TIDEMARK {
        @Override
        public String version() throws IOException {
            return ProductVersion.read();
        }

        @Override
        ServerCluster cluster(Path home, IntFunction<Path> data, Path launcher, MachinePlan plan,
                String settings, NodeLauncher hosts) throws Exception {
            // An earlier release warns about the key and ignores it, so an upgrade may change the number.
            IntFunction<String> ofNode = node -> "num.shards=" + plan.shards().get(node - 1) + "\n"
                    + plan.layout().rackSetting(node) + settings;
            return plan.layout().hasRacks()
                    ? TidemarkCluster.withSeparateRoles(home, data, launcher,
                            plan.layout().controllers().size(), plan.nodes(), ofNode, hosts)
                    : TidemarkCluster.create(home, data, launcher, plan.nodes(), ofNode, hosts);
        }
    },
    /** Apache Kafka, for comparison. */
    KAFKA {
        // The version is in the name of the server's jar.
        @Override
        public String version() throws IOException {
            try (Stream<Path> jars = Files.list(KAFKA_JARS)) {
                return jars.map(each -> each.getFileName().toString()).filter(each -> each.startsWith(JAR))
                        .map(each -> each.substring(JAR.length(), each.length() - ".jar".length()))
                        .findFirst()
                        .orElseThrow(
                                () -> new IOException("There is no Kafka in " + KAFKA_JARS));
            }
        }

        @Override
        ServerCluster cluster(Path home, IntFunction<Path> data, Path launcher, MachinePlan plan,
                String settings, NodeLauncher hosts) throws Exception {
            return KafkaCluster.format(home, data, KAFKA_JARS, plan.nodes(), settings, hosts);
        }
    };

    private static final String JAR = "kafka-server-common-";

    public abstract String version() throws IOException;

    /**
     * Creates a cluster below a directory, without starting it.
     *
     * @param launcher where {@code hosts} have {@code bin/tidemark}
     * @param settings those of the plan, and those that its machines need
     */
    abstract ServerCluster cluster(Path home, IntFunction<Path> data, Path launcher, MachinePlan plan,
            String settings, NodeLauncher hosts) throws Exception;
}

package io.tidemark.testing.cluster;

import java.nio.file.Path;

/**
 * Creates the cluster of a test that needs nothing specific to Tidemark; with {@code -Dservers=kafka} it is a cluster
 * of Apache Kafka. A failure that occurs with both is an error of the test or of the client.
 */
public final class ChosenServers {
    public static final boolean IS_KAFKA = System.getProperty("servers", "").equals("kafka");
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));

    /** The folder of the distribution. */
    public static final Path INSTALLATION = Path.of(System.getProperty("tidemark.home",
            ROOT.resolve("deploy/target/tidemark").toAbsolutePath().toString())).toAbsolutePath();

    private static final Path LAUNCHER = INSTALLATION.resolve("bin/tidemark");

    /** The published jars of Apache Kafka; {@code -Dkafka.jars} names those of another release. */
    public static final Path KAFKA_JARS = Path
            .of(System.getProperty("kafka.jars", ROOT.resolve("testing/kafka-peer/target/lib").toString()))
            .toAbsolutePath();

    private ChosenServers() {}

    /** A script in the distribution's {@code bin}. */
    public static Path script(String name) {
        return LAUNCHER.resolveSibling(name);
    }

    /**
     * Creates nodes below a directory without starting them.
     *
     * @param settings additional lines for each node's properties file
     */
    public static ServerCluster create(Path directory, int nodes, String settings) throws Exception {
        return IS_KAFKA ? KafkaCluster.format(directory, KAFKA_JARS, nodes, settings)
                : TidemarkCluster.create(directory, LAUNCHER, nodes, settings);
    }
}

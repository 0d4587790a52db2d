package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.host.DistantHosts;
import io.tidemark.testing.bench.load.LoadSecurity;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.ClientProtocol;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.NodeHosts;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Three nodes as in three zones of a region, with mutual TLS on every connection, and with one topic. */
final class ProductionCluster implements AutoCloseable {
    private static final int NODES = 3;
    private static final int SHARDS = Integer.getInteger("many.shards", 4);
    private static final int PARTITIONS = Integer.getInteger("partitions", 100);
    private static final Duration ROUND_TRIP = Duration.ofMillis(2);

    /** These lines replace those of {@link ClientProtocol#tls} that know only two listeners. */
    private static final String LISTENERS = """
            listener.security.protocol.map=PLAINTEXT:SSL,INTERNAL:SSL,CONTROLLER:SSL
            inter.broker.listener.name=INTERNAL
            """;

    private static final String ENGINE = Boolean.getBoolean("boringssl")
            ? "ssl.provider=BoringSSL\nssl.enabled.protocols=TLSv1.3\n" : "";

    private final DistantHosts hosts = new DistantHosts(NodeHosts.LOOPBACK, ROUND_TRIP);
    private final Path home;
    private final ClientProtocol protocol;
    private final String settings;
    private @Nullable ServerCluster nodes;

    ProductionCluster(Path home, ClientProtocol protocol) {
        this.home = home;
        this.protocol = protocol;
        settings = protocol.nodeSettings() + LISTENERS + LoadTopic.NODE_SETTINGS;
    }

    LoadTopic startTidemark() throws Exception {
        return start(TidemarkCluster.create(home, this::data, Clusters.launcher(), NODES,
                _ -> settings + ENGINE + "num.shards=" + SHARDS, hosts));
    }

    LoadTopic startKafka() throws Exception {
        return start(KafkaCluster.format(home, this::data, ChosenServers.KAFKA_JARS, NODES, settings, hosts)
                .withClientSettings(protocol.clientSettings()));
    }

    private Path data(int node) {
        return home.resolve("data-" + node);
    }

    private LoadTopic start(ServerCluster cluster) throws Exception {
        nodes = cluster;
        cluster.startAll();
        return LoadTopic.create(cluster, LoadSecurity.mutualTls(protocol), PARTITIONS,
                Map.of("min.insync.replicas", "2"));
    }

    @Override
    public void close() throws IOException {
        if (nodes != null)
            nodes.close();
        hosts.close();
    }
}

package io.tidemark.testing.bench.refused;

import io.tidemark.common.sasl.TokenIssuer;
import io.tidemark.common.tls.TestAuthority;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.LatencyProbe;
import io.tidemark.testing.bench.LatencyProbe.Latencies;
import io.tidemark.testing.bench.NodeGauges;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.host.LowestPriority;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Measures a client's latency while the nodes refuse 1,000 connections a second, for each reason in turn: once with
 * TLS, once with logins in plaintext. Some further connections, which do not wait for a processor, show how long a node
 * takes to refuse one.
 */
public final class RefusedClientsPart implements Part {
    private static final int ROUNDS = Integer.getInteger("rounds", 3);
    private static final int NODES = 3;
    private static final int RECORDS = 10_000;
    private static final int SECONDS = 9;
    private static final int PER_SECOND = 1_000;
    private static final int TIMED_PER_SECOND = 20;
    private static final String TOPIC = "watched";
    private static final String JAAS = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=\"node\" password=\"secret\"";

    private final String name;
    private final boolean isTls;

    /** @param isTls whether the nodes' listeners speak TLS, and require a certificate */
    public RefusedClientsPart(String name, boolean isTls) {
        this.name = name;
        this.isTls = isTls;
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        TestAuthority authority = new TestAuthority("benchmark");
        String stores = authority.settings(directory, authority.issue("CN=benchmark"));
        String nodes = isTls ? """
                listener.security.protocol.map=PLAINTEXT:SSL,CONTROLLER:SSL
                ssl.client.auth=required
                """ + stores : """
                listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
                sasl.enabled.mechanisms=PLAIN,OAUTHBEARER
                sasl.mechanism.inter.broker.protocol=PLAIN
                listener.name.plaintext.plain.sasl.jaas.config=%s user_node="secret" user_ann="secret";
                listener.name.plaintext.oauthbearer.sasl.jaas.config=\
                org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
                sasl.oauthbearer.jwks.endpoint.url=%s
                sasl.oauthbearer.expected.audience=%s
                sasl.oauthbearer.expected.issuer=%s
                """.formatted(JAAS, new TokenIssuer().publish(directory.resolve("keys")),
                TokenIssuer.AUDIENCE,
                TokenIssuer.NAME);
        Map<String, Object> client = isTls ? settings("security.protocol=SSL\n" + stores)
                : Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config",
                        JAAS + ";");
        try (TidemarkCluster cluster = TidemarkCluster.create(directory.resolve("tidemark"),
                Clusters.launcher(),
                NODES, "inter.broker.listener.name=PLAINTEXT\n" + nodes);
                RefusedClients crowd = new RefusedClients(ports(cluster), authority);
                RefusedClients timed = new RefusedClients(ports(cluster), authority)) {
            cluster.startAll();
            String servers = cluster.bootstrapServers();
            CreatedTopics.create(servers, List.of(TOPIC), 1, NODES, client);
            LatencyProbe.measure(servers, TOPIC, RECORDS, client);
            NodeGauges.worst(cluster).put(figures, name + "_before");
            measure(servers, client, crowd, timed, figures);
            NodeGauges.worst(cluster).put(figures, name + "_after");
        }
    }

    private static List<Integer> ports(TidemarkCluster cluster) {
        return cluster.nodes().stream().map(cluster::clientPort).toList();
    }

    private void measure(String servers, Map<String, Object> client, RefusedClients crowd,
            RefusedClients timed, Figures figures) throws Exception {
        double[] calm = {Double.MAX_VALUE, Double.MAX_VALUE};
        double[] beside = calm.clone();
        try (ExecutorService attackers = Executors.newCachedThreadPool()) {
            for (int round = 0; round < ROUNDS; round++) {
                improve(calm, LatencyProbe.measure(servers, TOPIC, RECORDS, client));
                Future<?> crowding = attackers.submit(() -> {
                    LowestPriority.set();
                    open(crowd, PER_SECOND);
                    return null;
                });
                Future<?> timing = attackers.submit(() -> {
                    open(timed, TIMED_PER_SECOND);
                    return null;
                });
                improve(beside, LatencyProbe.measure(servers, TOPIC, RECORDS, client));
                crowding.get();
                timing.get();
                crowd.awaitClosed();
            }
        }
        Pause.ms(1_000);
        figures.put(name + "_calm_ack_p50_ms", calm[0]);
        figures.put(name + "_ack_p50_ms", beside[0]);
        figures.put(name + "_calm_ack_p99_ms", calm[1]);
        figures.put(name + "_ack_p99_ms", beside[1]);
        figures.put(name + "_ack_p99_ratio", beside[1] / calm[1]);
        figures.put(name + "_longest_ms", timed.longestMs());
        figures.put(name + "_still_open", crowd.stillOpen() + timed.stillOpen());
    }

    private static void improve(double[] best, Latencies now) {
        best[0] = Math.min(best[0], now.ackP50Ms());
        best[1] = Math.min(best[1], now.ackP99Ms());
    }

    private void open(RefusedClients refused, int perSecond) throws InterruptedException {
        List<RefusalReason> reasons = Arrays.stream(RefusalReason.values())
                .filter(each -> each.isByTls() == isTls)
                .toList();
        long beganNanos = System.nanoTime();
        for (int i = 0; i < SECONDS * perSecond; i++) {
            long earlyMs = i * 1_000L / perSecond - (System.nanoTime() - beganNanos) / 1_000_000;
            if (earlyMs > 0)
                Pause.ms(earlyMs);
            refused.open(reasons.get(i % reasons.size()));
        }
    }

    private static Map<String, Object> settings(String lines) throws Exception {
        Properties parsed = new Properties();
        parsed.load(new StringReader(lines));
        Map<String, Object> settings = new HashMap<>();
        parsed.forEach((key, value) -> settings.put((String) key, value));
        return settings;
    }
}

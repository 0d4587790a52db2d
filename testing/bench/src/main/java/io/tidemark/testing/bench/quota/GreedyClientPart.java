package io.tidemark.testing.bench.quota;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.LatencyProbe;
import io.tidemark.testing.bench.LatencyProbe.Latencies;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * Measures a client that writes as much as it can with a quota of 5 MB/s, and the latency of another client alone and
 * beside it. The quota counts on each broker, and the client writes to one partition, so to one of them.
 */
public final class GreedyClientPart implements Part {
    private static final int ROUNDS = Integer.getInteger("rounds", 3);
    private static final int NODES = 3;
    private static final int LIMIT = 5_000_000;
    private static final int RATE_S = 30;
    private static final int RECORDS = 10_000;
    private static final String OTHERS_TOPIC = "watched";
    private static final String TOPIC = "greedy";

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (TidemarkCluster cluster = Clusters.tidemark(directory, NODES)) {
            cluster.startAll();
            String servers = cluster.bootstrapServers();
            CreatedTopics.create(servers, List.of(OTHERS_TOPIC, TOPIC), 1, NODES);
            limit(servers);
            LatencyProbe.measure(servers, OTHERS_TOPIC, RECORDS);
            double aloneMs = ackP99Ms(servers);
            try (GreedyProducer greedy = new GreedyProducer(servers, TOPIC)) {
                figures.put("greedy_first_30_s_rate_ratio", rate(greedy) / LIMIT);
                long beganNanos = System.nanoTime();
                long before = greedy.acknowledgedBytes();
                double besideMs = ackP99Ms(servers);
                double seconds = (System.nanoTime() - beganNanos) / (double) TimeUnit.SECONDS.toNanos(1);
                figures.put("greedy_rate_ratio", (greedy.acknowledgedBytes() - before) / seconds / LIMIT);
                figures.put("greedy_others_alone_ack_p99_ms", aloneMs);
                figures.put("greedy_others_ack_p99_ms", besideMs);
                figures.put("greedy_others_ack_p99_ratio", besideMs / aloneMs);
            }
        }
    }

    private static void limit(String servers) throws Exception {
        ClientQuotaEntity entity = new ClientQuotaEntity(
                Map.of(ClientQuotaEntity.CLIENT_ID, GreedyProducer.CLIENT_ID));
        try (Admin admin = Clusters.admin(servers)) {
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity,
                    List.of(new ClientQuotaAlteration.Op("producer_byte_rate", (double) LIMIT))))).all()
                    .get();
        }
    }

    /** Returns the client's bytes per second from its first record on. */
    private static double rate(GreedyProducer greedy) throws InterruptedException {
        Pause.ms(TimeUnit.SECONDS.toMillis(RATE_S));
        return greedy.acknowledgedBytes() / (double) RATE_S;
    }

    private static double ackP99Ms(String servers) throws Exception {
        double best = Double.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            Latencies latencies = LatencyProbe.measure(servers, OTHERS_TOPIC, RECORDS);
            best = Math.min(best, latencies.ackP99Ms());
        }
        return best;
    }
}

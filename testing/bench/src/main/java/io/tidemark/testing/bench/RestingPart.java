package io.tidemark.testing.bench;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures memory, threads and processor time of three idle nodes in total: first without topics, and then with a topic
 * whose followers poll for records that do not arrive. In one round Kafka's nodes are started first, in the other
 * Tidemark's.
 */
final class RestingPart implements Part {
    /** Long enough for code that runs a few times a second to be compiled. */
    private static final int REST_S = 180;

    private static final int REST_WITH_TOPIC_S = 60;
    private static final int MEASURED_S = 30;
    private static final int PARTITIONS = 30;

    /** Each of the two clusters is started first once. */
    private static final int ROUNDS = 2;

    private record Resting(double rssMb, double threads, double cpuPct) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        List<Pair<Resting>> bare = new ArrayList<>();
        List<Pair<Resting>> withTopic = new ArrayList<>();
        for (boolean oursFirst : new boolean[] {false, true}) {
            Path place = Files.createDirectories(directory.resolve(oursFirst ? "ours-first" : "kafka-first"));
            try (ClusterComparison clusterComparison = ClusterComparison.start(place, "", oursFirst)) {
                Pause.ms(1_000L * REST_S);
                bare.addAll(clusterComparison.measure(ROUNDS, RestingPart::resting));
                clusterComparison.warmUp(RestingPart::createTopic);
                Pause.ms(1_000L * REST_WITH_TOPIC_S);
                withTopic.addAll(clusterComparison.measure(ROUNDS, RestingPart::resting));
            }
        }
        figures.put("resting_rss_mb", bare, Resting::rssMb);
        figures.put("resting_threads", bare, Resting::threads);
        figures.put("resting_cpu_pct", bare, Resting::cpuPct);
        figures.put("resting_with_topic_cpu_pct", withTopic, Resting::cpuPct);
    }

    private static int createTopic(ServerCluster cluster) throws Exception {
        CreatedTopics.create(cluster.bootstrapServers(), List.of("idle"), PARTITIONS, cluster.size());
        return PARTITIONS;
    }

    private static Resting resting(ServerCluster cluster) throws Exception {
        ProcessCost before = ProcessCost.of(cluster);
        Pause.ms(1_000L * MEASURED_S);
        ProcessCost after = ProcessCost.of(cluster);
        return new Resting(after.rssMb(), after.threads(), 100 * (after.cpuS() - before.cpuS()) / MEASURED_S);
    }
}

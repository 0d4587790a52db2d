package io.tidemark.testing.bench.groups;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Lists 5,000 groups with committed offsets, and then describes all of them, with Kafka's Admin client. */
public final class ManyGroupsPart implements Part {
    private static final int GROUPS = 5_000;
    private static final int AT_ONCE = 250;
    private static final int PATIENCE_S = 120;
    private static final String TOPIC = "many";
    private static final List<String> NAMES = IntStream.range(0, GROUPS).mapToObj(number -> "many-" + number)
            .toList();

    private record Seconds(double listed, double described) {
        private double all() {
            return listed + described;
        }
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ClusterComparison clusterComparison = GroupClusters.start(directory)) {
            clusterComparison.warmUp(cluster -> {
                create(cluster);
                return look(cluster);
            });
            List<Pair<Seconds>> rounds = clusterComparison.measure(ManyGroupsPart::look);
            figures.put("groups_5000_listed_s", rounds, Seconds::listed);
            figures.put("groups_5000_described_s", rounds, Seconds::described);
            figures.put("groups_5000_s", rounds, Seconds::all);
        }
    }

    private static void create(ServerCluster cluster) throws Exception {
        CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), 1, 3);
        Map<TopicPartition, OffsetAndMetadata> offset = Map.of(new TopicPartition(TOPIC, 0),
                new OffsetAndMetadata(0));
        try (Admin admin = Clusters.admin(cluster.bootstrapServers())) {
            for (int first = 0; first < GROUPS; first += AT_ONCE) {
                List<KafkaFuture<Void>> committed = new ArrayList<>();
                for (String name : NAMES.subList(first, first + AT_ONCE))
                    committed.add(admin.alterConsumerGroupOffsets(name, offset).all());
                for (KafkaFuture<Void> each : committed)
                    each.get(PATIENCE_S, TimeUnit.SECONDS);
            }
        }
    }

    private static Seconds look(ServerCluster cluster) throws Exception {
        try (Admin admin = Clusters.admin(cluster.bootstrapServers())) {
            admin.describeCluster().nodes().get(PATIENCE_S, TimeUnit.SECONDS);
            long begin = System.nanoTime();
            int listed = admin.listGroups().all().get(PATIENCE_S, TimeUnit.SECONDS).size();
            long between = System.nanoTime();
            int described = admin.describeConsumerGroups(NAMES).all().get(PATIENCE_S, TimeUnit.SECONDS)
                    .size();
            long end = System.nanoTime();
            if (listed < GROUPS || described < GROUPS)
                throw new AssertionError(
                        "%d groups were listed and %d described".formatted(listed, described));
            return new Seconds((between - begin) / 1e9, (end - between) / 1e9);
        }
    }
}

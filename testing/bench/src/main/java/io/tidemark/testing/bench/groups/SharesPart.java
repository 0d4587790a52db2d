package io.tidemark.testing.bench.groups;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Measures the newer protocol (KIP-848): how long it takes until 1, 10 and 100 members that join at once have their share
 * of 1,000 partitions. As in {@link RebalancePart}, the members ask without a pause.
 */
public final class SharesPart implements Part {
    private static final int PARTITIONS = 1_000;
    private static final int TIMES = 12;
    private static final int WARM_UPS = 3;
    private static final String TOPIC = "shared-out";

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ClusterComparison comparison = GroupClusters.start(directory)) {
            comparison.warmUp(cluster -> {
                CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), PARTITIONS, 3);
                return joinMs(cluster, 10);
            });
            for (int i = 0; i < WARM_UPS; i++)
                comparison.warmUp(cluster -> joinMs(cluster, 100));
            for (int members : List.of(1, 10, 100)) {
                List<Pair<Double>> rounds = comparison.measure(cluster -> joinMs(cluster, members));
                figures.put("consumer_" + members + "_join_ms", rounds, each -> each);
            }
        }
    }

    /** Returns the median time until a new group of so many members is at rest. */
    private static double joinMs(ServerCluster cluster, int members) throws Exception {
        double[] times = new double[TIMES];
        for (int i = 0; i < TIMES; i++)
            times[i] = joinMs(
                    new ProtocolGroup(cluster.bootstrapServers(), "group-" + UUID.randomUUID(), TOPIC,
                            PARTITIONS),
                    members);
        return Figures.median(times);
    }

    private static double joinMs(ProtocolGroup group, int count) throws IOException {
        List<HeartbeatMember> members = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++)
                members.add(new HeartbeatMember(group));
            long begin = System.nanoTime();
            while (!members.stream().allMatch(each -> each.share() == PARTITIONS / count)) {
                for (HeartbeatMember each : members)
                    each.send();
                for (HeartbeatMember each : members)
                    each.receive();
            }
            double ms = (System.nanoTime() - begin) / 1e6;
            for (HeartbeatMember each : members)
                each.leave();
            return ms;
        } finally {
            for (HeartbeatMember each : members)
                each.close();
        }
    }
}

package io.tidemark.testing.bench.groups;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.cluster.ServerCluster;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;

/** The properties that the members of one group share: the coordinator's address, the topic and the assignments. */
final class ProtocolGroup {
    static final int TIMEOUT_MS = 60_000;

    /** A group's name determines the node that coordinates it, so random names are tried. */
    private static final int MAX_TRIES = 1_000;

    private final String id;
    private final String topic;
    private final int partitions;
    private final int coordinatorPort;
    private final Map<Integer, List<byte[]>> shares = new HashMap<>();

    /** Commits an offset first: after that the group has a coordinator that serves it. */
    ProtocolGroup(String bootstrapServers, String id, String topic, int partitions) throws Exception {
        this.id = id;
        this.topic = topic;
        this.partitions = partitions;
        try (Admin admin = Clusters.admin(bootstrapServers)) {
            admin.alterConsumerGroupOffsets(id,
                    Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0))).all()
                    .get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
            coordinatorPort = Objects
                    .requireNonNull(admin.describeConsumerGroups(List.of(id)).all()
                            .get(TIMEOUT_MS, TimeUnit.MILLISECONDS).get(id))
                    .coordinator().port();
        }
    }

    /** Creates one group for each node, which coordinates it. */
    static Collection<ProtocolGroup> onEachNode(ServerCluster cluster, String topic, int partitions)
            throws Exception {
        Map<Integer, ProtocolGroup> byPort = new TreeMap<>();
        for (int tries = 0; byPort.size() < cluster.size(); tries++) {
            if (tries == MAX_TRIES)
                throw new AssertionError("only these coordinate groups: " + byPort.keySet());
            ProtocolGroup next = new ProtocolGroup(cluster.bootstrapServers(), "group-" + UUID.randomUUID(),
                    topic, partitions);
            byPort.putIfAbsent(next.coordinatorPort(), next);
        }
        return byPort.values();
    }

    String id() {
        return id;
    }

    String topic() {
        return topic;
    }

    /**
     * Returns the assignments for {@code members} members: contiguous ranges of equal size. Cached, since only the
     * brokers are to be measured.
     */
    List<byte[]> assignments(int members) {
        return shares.computeIfAbsent(members, _ -> IntStream.range(0, members).mapToObj(
                i -> ConsumerProtocol.serializeAssignment(new Assignment(IntStream
                        .range(i * partitions / members, (i + 1) * partitions / members)
                        .mapToObj(partition -> new TopicPartition(topic, partition)).toList())).array())
                .toList());
    }

    int coordinatorPort() {
        return coordinatorPort;
    }
}

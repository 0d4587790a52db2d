package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.port.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;

/** The reassignments that are under way in a cluster, also those of other tools, with the sizes of their partitions. */
public final class OngoingReassignments {
    private final ClusterClient client;
    private final Reassignments reassignments;
    private final CopyMonitor monitor;
    private final Map<TopicPartition, Long> sizes = new HashMap<>();
    private List<PlannedMove> moves = List.of();

    public OngoingReassignments(ClusterClient client, Clock clock) {
        this.client = client;
        this.reassignments = new Reassignments(client);
        this.monitor = new CopyMonitor(client, clock);
    }

    /** Reads which partitions are being reassigned now. */
    public List<PlannedMove> read() throws CommandException {
        Map<TopicPartition, PartitionReassignment> all = reassignments.all();
        if (!sizes.keySet().containsAll(all.keySet()))
            readSizes(all);
        List<PlannedMove> read = new ArrayList<>();
        all.forEach((partition, reassignment) -> read
                .add(Reassignments.toMove(partition, reassignment, sizes.getOrDefault(partition, 0L))));
        read.sort(Comparator.comparing(PlannedMove::partition, TopicPartitions.BY_NAME));
        moves = read;
        return read;
    }

    /** Reads the sizes of the largest replicas. */
    private void readSizes(Map<TopicPartition, PartitionReassignment> all) throws CommandException {
        Map<Integer, BrokerStorage> storage = BrokerStorage.read(client, ObservedLayout.running(client));
        for (TopicPartition partition : all.keySet())
            sizes.put(partition,
                    storage.values().stream().mapToLong(each -> each.size(partition)).max().orElse(0));
    }

    /** How far they are; measured every two seconds at most. */
    public CopyStatus status() throws CommandException {
        return monitor.status(moves, reassignments.describe(moves));
    }
}

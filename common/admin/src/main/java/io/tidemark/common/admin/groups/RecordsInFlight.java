package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotSupported;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.ShareGroupStatus;
import io.tidemark.common.status.ShareGroupsPart;
import io.tidemark.common.status.SharePartitionStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The records of a share group that are with its members or wait for another delivery, as the leaders of the partitions
 * report them. Kafka's protocol has no request for that.
 *
 * @param partitions by name; without those from which no member has fetched since their leader started
 * @param problem a sentence that says why partitions may be missing; null if all are there
 */
public record RecordsInFlight(Map<TopicPartition, SharePartitionStatus> partitions,
        @Nullable String problem) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Asks all nodes, since the leaders can change at any time. */
    public static RecordsInFlight read(ClusterClient clusterClient, String group) throws CommandException {
        Collection<Node> nodes = clusterClient.brokers();
        NodeStatusRequest request = NodeStatusRequest.newBuilder().addShareGroups(group).build();
        try {
            return of(group, clusterClient.nodeStatusClient().ask(nodes, request, TIMEOUT));
        } catch (CommandException withoutRight) {
            return new RecordsInFlight(Map.of(),
                    "In-flight records are not shown: " + withoutRight.getMessage());
        }
    }

    static RecordsInFlight of(String group, Map<Node, NodeStatusResult> results) {
        Map<TopicPartition, SharePartitionStatus> partitions = new HashMap<>();
        String problem = null;
        for (Map.Entry<Node, NodeStatusResult> each : results.entrySet()) {
            String ofNode = switch (each.getValue()) {
                case Answered answer ->
                    add(group, answer.part(ShareGroupsPart.class).getShareGroupsList(), partitions);
                case NotSupported _ -> notSupported();
                case NotAnswered silent -> "Broker " + each.getKey().id()
                        + " does not report the in-flight records of its partitions: " + silent.detail();
            };
            problem = problem == null ? ofNode : problem;
        }
        return new RecordsInFlight(partitions, problem);
    }

    private static String notSupported() {
        return "In-flight records are not shown: the nodes do not report them, since they are Apache Kafka";
    }

    /** Adds the partitions of a node; returns what is missing, or null. */
    private static @Nullable String add(String group, List<ShareGroupStatus> groups,
            Map<TopicPartition, SharePartitionStatus> partitions) {
        for (ShareGroupStatus each : groups) {
            if (!each.getGroup().equals(group))
                continue;
            // The former leader of a partition that has just moved may still report it.
            each.getPartitionsList().forEach(partition -> partitions.merge(
                    new TopicPartition(partition.getTopic(), partition.getPartition()), partition,
                    (one, other) -> one.getEndOffset() >= other.getEndOffset() ? one : other));
            return each.getPartitionCount() > each.getPartitionsCount()
                    ? "In-flight records are shown for some partitions only: there are too many"
                    : null;
        }
        return notSupported();
    }

    /** The records that are with a member now. */
    public long acquired() {
        return partitions.values().stream().mapToLong(SharePartitionStatus::getAcquired).sum();
    }

    /** How often the record was delivered that was delivered most often; 0 if none is in flight. */
    public static int mostDeliveries(SharePartitionStatus partition) {
        int most = partition.getDeliveriesCount();
        while (most > 0 && partition.getDeliveries(most - 1) == 0)
            most--;
        return most;
    }
}

package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.RepeatableRequest;
import io.tidemark.common.admin.cluster.TopicPartitions;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Sends a cluster the requests about reassignments, in parts that it accepts. */
public record Reassignments(ClusterClient client) {
    /** The most partitions in a request; our controllers accept ten times as many. */
    private static final int MAX_PARTITIONS = 1_000;

    /** Starts moves. Partitions that were deleted meanwhile are ignored. */
    public void start(List<PlannedMove> moves) throws CommandException {
        Map<TopicPartition, Optional<NewPartitionReassignment>> targets = new HashMap<>();
        moves.forEach(
                each -> targets.put(each.partition(), Optional.of(new NewPartitionReassignment(each.to()))));
        alter(targets);
    }

    /** Cancels the reassignment of partitions. Those that ended meanwhile are ignored. */
    public void cancel(Collection<TopicPartition> partitions) throws CommandException {
        alter(partitions.stream().collect(Collectors.toMap(each -> each, _ -> Optional.empty())));
    }

    /** Removes the throttle now, or after the last move if some still need it. */
    public void releaseThrottle() throws CommandException {
        CopyThrottle throttle = new CopyThrottle(client);
        if (all().isEmpty())
            throttle.remove();
        else
            throttle.removeAfterLastMove();
    }

    private void alter(Map<TopicPartition, Optional<NewPartitionReassignment>> targets)
            throws CommandException {
        for (List<TopicPartition> part : targets.keySet().stream()
                .gather(Gatherers.windowFixed(MAX_PARTITIONS)).toList()) {
            Map<TopicPartition, Optional<NewPartitionReassignment>> request = new HashMap<>(targets);
            request.keySet().retainAll(part);
            for (KafkaFuture<Void> answer : client.admin().alterPartitionReassignments(request).values()
                    .values())
                awaitChange(answer);
        }
    }

    private void awaitChange(KafkaFuture<Void> answer) throws CommandException {
        try {
            client.await(answer);
        } catch (CommandException e) {
            if (!(e.getCause() instanceof UnknownTopicOrPartitionException
                    || e.getCause() instanceof NoReassignmentInProgressException))
                throw e;
        }
    }

    /** The reassignments of some partitions. */
    public Map<TopicPartition, PartitionReassignment> of(Set<TopicPartition> partitions)
            throws CommandException {
        return client.await(client.admin().listPartitionReassignments(partitions).reassignments());
    }

    /** All reassignments of the cluster. */
    public Map<TopicPartition, PartitionReassignment> all() throws CommandException {
        return client.await(client.admin().listPartitionReassignments().reassignments());
    }

    /** Describes the partitions of moves; omits those that were deleted. */
    public Map<TopicPartition, TopicPartitionInfo> describe(Collection<PlannedMove> moves)
            throws CommandException {
        Set<String> topics = new TreeSet<>();
        moves.forEach(each -> topics.add(each.partition().topic()));
        return TopicPartitions.byId(client.existingTopics(topics, null).values());
    }

    /** Lets the preferred leaders of moved partitions lead. Where one cannot, the present leader stays. */
    public void electPreferredLeaders(Collection<PlannedMove> moves) throws CommandException {
        List<List<TopicPartition>> parts = moves.stream()
                .filter(each -> !each.from().getFirst().equals(each.to().getFirst()))
                .map(PlannedMove::partition).gather(Gatherers.windowFixed(MAX_PARTITIONS)).toList();
        for (List<TopicPartition> part : parts)
            RepeatableRequest.await(() -> client.await(
                    client.admin().electLeaders(ElectionType.PREFERRED, Set.copyOf(part)).partitions()));
    }

    /** A reassignment that is under way, as a move from the old replicas to the new ones. */
    public static PlannedMove toMove(TopicPartition partition, PartitionReassignment reassignment,
            long bytes) {
        return new PlannedMove(partition, without(reassignment.replicas(), reassignment.addingReplicas()),
                without(reassignment.replicas(), reassignment.removingReplicas()), bytes);
    }

    private static List<Integer> without(List<Integer> all, List<Integer> some) {
        return all.stream().filter(each -> !some.contains(each)).toList();
    }
}

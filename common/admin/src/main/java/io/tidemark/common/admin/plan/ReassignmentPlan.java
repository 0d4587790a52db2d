package io.tidemark.common.admin.plan;

import io.tidemark.common.balance.RackLimit;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Partitions and their new replicas, ordered by topic and number. */
public record ReassignmentPlan(List<PlannedMove> moves) {
    public ReassignmentPlan {
        moves = List.copyOf(moves);
    }

    public boolean isEmpty() {
        return moves.isEmpty();
    }

    public long bytesToCopy() {
        return moves.stream().mapToLong(PlannedMove::bytesToCopy).sum();
    }

    /** Returns how many partitions get more replicas in one rack than necessary, because other racks are down. */
    public long countSharingARack(ReplicaLayout layout) {
        List<LayoutBroker> usable = layout.brokers().stream()
                .filter(each -> each.rack() != null && !each.isAvoided()).toList();
        if (usable.stream().allMatch(LayoutBroker::isRunning))
            return 0;
        int[] racks = rackSizes(usable.stream());
        return moves.stream().filter(move -> Arrays
                .stream(rackSizes(usable.stream().filter(each -> move.to().contains(each.id()))))
                .anyMatch(replicas -> replicas > RackLimit.of(racks, move.to().size()))).count();
    }

    private static int[] rackSizes(Stream<LayoutBroker> brokers) {
        return RackLimit.sizes(brokers.map(each -> Objects.requireNonNull(each.rack())));
    }

    /** What changes on each broker of a layout, ordered by id; brokers with no change included. */
    public Collection<BrokerChange> changes(ReplicaLayout layout) {
        Map<TopicPartition, PlannedMove> planned = new HashMap<>();
        moves.forEach(each -> planned.put(each.partition(), each));
        SortedMap<Integer, BrokerChange> changes = new TreeMap<>();
        layout.brokerIds().forEach(id -> changes.put(id, new BrokerChange(id, 0, 0, 0, 0, 0, 0, 0)));
        for (LayoutPartition each : layout.partitions()) {
            PlannedMove move = planned.get(each.id());
            List<Integer> after = move == null ? each.replicas() : move.to();
            for (int broker : each.replicas())
                changes.computeIfPresent(broker,
                        (_, change) -> change.with(true, after.contains(broker), each.bytes()));
            for (int broker : after) {
                if (!each.replicas().contains(broker))
                    changes.computeIfPresent(broker, (_, change) -> change.with(false, true, each.bytes()));
            }
            layout.firstRunning(each.replicas())
                    .ifPresent(id -> changes.computeIfPresent(id, (_, change) -> change.withLeaders(1, 0)));
            layout.firstRunning(after)
                    .ifPresent(id -> changes.computeIfPresent(id, (_, change) -> change.withLeaders(0, 1)));
        }
        return changes.values();
    }

    /**
     * What a plan changes on one broker; a line of {@code reassign plan --json}.
     *
     * @param replicas how many replicas it has before
     * @param gained how many it gets
     * @param lost how many it loses
     * @param bytesIn how many bytes are copied to it
     * @param bytesOut how many bytes it can delete
     * @param leaders of how many partitions it is the first running replica before
     * @param newLeaders the same afterwards
     */
    public record BrokerChange(int broker, int replicas, int gained, int lost, long bytesIn, long bytesOut,
            int leaders, int newLeaders) {
        /** How many replicas it has afterwards. */
        public int newReplicas() {
            return replicas + gained - lost;
        }

        /** The same broker with one more partition: its replicas before and after, and its size. */
        BrokerChange with(boolean isBefore, boolean isAfter, long bytes) {
            boolean isGained = isAfter && !isBefore;
            boolean isLost = isBefore && !isAfter;
            return new BrokerChange(broker, replicas + (isBefore ? 1 : 0), gained + (isGained ? 1 : 0),
                    lost + (isLost ? 1 : 0), bytesIn + (isGained ? bytes : 0),
                    bytesOut + (isLost ? bytes : 0),
                    leaders, newLeaders);
        }

        /** The same broker as the leader of more partitions. */
        BrokerChange withLeaders(int before, int after) {
            return new BrokerChange(broker, replicas, gained, lost, bytesIn, bytesOut, leaders + before,
                    newLeaders + after);
        }
    }
}

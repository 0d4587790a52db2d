package io.tidemark.broker.group.state;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that a member has, each with the epoch from which on it has had it without a break. A commit of that
 * epoch or a later one is its own. Immutable.
 */
public final class AssignedPartitions {
    public static final AssignedPartitions NONE = new AssignedPartitions(Collections.emptySortedMap());

    /** No set is empty, and none has a partition of another one. */
    private final SortedMap<Integer, PartitionSet> byEpoch;
    private final PartitionSet all;

    private AssignedPartitions(SortedMap<Integer, PartitionSet> byEpoch) {
        this.byEpoch = byEpoch;
        all = byEpoch.values().stream().reduce(PartitionSet.EMPTY, PartitionSet::plus);
    }

    /** Returns partitions that are all assigned from an epoch on. */
    public static AssignedPartitions since(int epoch, PartitionSet partitions) {
        return NONE.plus(epoch, partitions);
    }

    /** All partitions, without their epochs. */
    public PartitionSet all() {
        return all;
    }

    /** The epoch from which on a partition is assigned; -1 if it is not. */
    public int epoch(Uuid topicId, int partition) {
        for (Map.Entry<Integer, PartitionSet> each : byEpoch.entrySet()) {
            if (each.getValue().contains(topicId, partition))
                return each.getKey();
        }
        return -1;
    }

    /** Adds partitions that are assigned from an epoch on; those that are here already keep their own. */
    public AssignedPartitions plus(int epoch, PartitionSet more) {
        PartitionSet added = more.minus(all);
        if (added.isEmpty())
            return this;
        SortedMap<Integer, PartitionSet> next = new TreeMap<>(byEpoch);
        next.merge(epoch, added, PartitionSet::plus);
        return new AssignedPartitions(next);
    }

    /** Returns those that are also in a set. */
    public AssignedPartitions and(PartitionSet others) {
        return changed(each -> each.and(others));
    }

    /** Returns those that are not in a set. */
    public AssignedPartitions minus(PartitionSet others) {
        return changed(each -> each.minus(others));
    }

    private AssignedPartitions changed(UnaryOperator<PartitionSet> change) {
        SortedMap<Integer, PartitionSet> next = new TreeMap<>();
        byEpoch.forEach((epoch, partitions) -> {
            PartitionSet left = change.apply(partitions);
            if (!left.isEmpty())
                next.put(epoch, left);
        });
        return next.isEmpty() ? NONE : new AssignedPartitions(next);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AssignedPartitions that && byEpoch.equals(that.byEpoch);
    }

    @Override
    public int hashCode() {
        return byEpoch.hashCode();
    }

    @Override
    public String toString() {
        return byEpoch.toString();
    }
}

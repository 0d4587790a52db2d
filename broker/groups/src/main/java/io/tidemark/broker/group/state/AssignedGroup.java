package io.tidemark.broker.group.state;

import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import java.util.Map;
import java.util.OptionalLong;

/** What consumer, share and streams groups have in common: the coordinator computes their assignment for each epoch. */
public interface AssignedGroup {
    /** The group's epoch; 0 if it never had one. */
    int epoch();

    /** The last distribution of the partitions or tasks. */
    TargetEpoch target();

    /** The members by their ids. */
    Map<String, ?> members();

    /** The group's epoch for which the partitions or tasks have been distributed. */
    default int targetEpoch() {
        return target().epoch();
    }

    /**
     * Whether the last distribution is outdated, and not too recent for another one. A group without members has nothing
     * to distribute, so it need not wait.
     */
    default boolean isDistributionDue(long wallMs, int intervalMs) {
        long lastMs = target().timestampMs();
        return targetEpoch() < epoch()
                && (members().isEmpty() || wallMs - lastMs >= intervalMs || wallMs < lastMs);
    }

    /** The wall-clock time at which the last member left, which always completes a distribution; empty with members. */
    default OptionalLong emptySinceMs() {
        return members().isEmpty() && target().timestampMs() > 0 ? OptionalLong.of(target().timestampMs())
                : OptionalLong.empty();
    }
}

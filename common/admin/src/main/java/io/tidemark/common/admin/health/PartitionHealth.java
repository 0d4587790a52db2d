package io.tidemark.common.admin.health;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The judgement of one partition.
 *
 * @param minInsyncReplicas of its topic, but at most its replicas; null if it was not read
 * @param leaderlessMs how long it has had no leader; null if it has one, or if unknown
 * @param outOfSync for each replica out of sync, why
 * @param lastInSync without a leader, for each replica in the ISR, why it does not lead; otherwise empty
 */
record PartitionHealth(ObservedPartition partition, PartitionCondition condition,
        @Nullable Integer minInsyncReplicas, @Nullable Long leaderlessMs, List<ReplicaCause> outOfSync,
        List<ReplicaCause> lastInSync) {}

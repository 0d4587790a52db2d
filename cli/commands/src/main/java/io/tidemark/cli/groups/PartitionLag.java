package io.tidemark.cli.groups;

import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a group in a partition.
 *
 * @param committed the committed offset; null if there is none
 * @param end the end offset of the log; null if the partition is unavailable
 * @param member the member that the partition is assigned to; null if there is none
 */
public record PartitionLag(TopicPartition partition, @Nullable Long committed, @Nullable Long end,
        @Nullable MemberDescription member) {
    /** The number of offsets from the committed one to the end; null if either is missing. */
    public @Nullable Long lag() {
        return committed == null || end == null ? null : (Long) Math.max(0, end - committed);
    }
}

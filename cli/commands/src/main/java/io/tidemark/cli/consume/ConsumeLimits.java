package io.tidemark.cli.consume;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The limits at which the command ends by itself.
 *
 * @param records the number of records to print
 * @param idle how long to wait for the next record
 * @param ends the end offset of each partition; empty if there is no limit
 */
public record ConsumeLimits(long records, Duration idle, Map<TopicPartition, Long> ends) {
    /** Stands for no limit of the idle time. */
    public static final Duration FOREVER = Duration.ofDays(36_500);

    boolean hasEnds() {
        return !ends.isEmpty();
    }

    /** The end offset of a partition; 0 for a partition that was created after the command started. */
    long end(TopicPartition partition) {
        return hasEnds() ? ends.getOrDefault(partition, 0L) : Long.MAX_VALUE;
    }
}

package io.tidemark.common.admin.health;

import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A log directory of a broker.
 *
 * @param totalBytes the size of its volume; -1 if unknown
 * @param usableBytes the free space of its volume; -1 if unknown
 * @param failure why it cannot be used; null if it can
 * @param replicas the partitions with a replica in it
 */
public record ObservedDirectory(String path, long totalBytes, long usableBytes, @Nullable String failure,
        Set<TopicPartition> replicas) {
    /** The used share of the volume, 0 to 1; -1 if unknown. */
    double usedShare() {
        return totalBytes <= 0 || usableBytes < 0 ? -1 : 1 - (double) usableBytes / totalBytes;
    }
}

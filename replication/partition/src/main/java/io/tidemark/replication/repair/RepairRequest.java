package io.tidemark.replication.repair;

import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;

/**
 * A request for the batches of a damaged range.
 *
 * @param firstOffset the first offset of the range
 * @param endOffset the offset after the last one of the range
 * @param maxBytes the maximal size of the response in bytes; a single batch may be larger
 * @param excluded the brokers whose copies were of no use
 */
public record RepairRequest(TopicIdPartition partition, long firstOffset, long endOffset, int maxBytes,
        Set<Integer> excluded) {
    public RepairRequest {
        if (firstOffset < 0 || endOffset <= firstOffset || maxBytes <= 0)
            throw new IllegalArgumentException(
                    "offsets " + firstOffset + " to " + endOffset + ", " + maxBytes + " bytes");
        excluded = Set.copyOf(excluded);
    }
}

package io.tidemark.broker.share.partition;

import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The part of a ShareFetch that concerns the partitions of one shard.
 *
 * @param owner of the records: the session, or one of the {@link DetachedLocks}
 * @param partitions in the order in which they are asked
 * @param minBytes the size for which it waits
 * @param maxBytes the size that only the first batch of a response may exceed
 * @param isFirst whether the response has no records of other shards yet
 * @param isLast whether it takes what there is, even if that is less
 * @param allowsLastDelivery whether the session is known to hold no records; see {@link SessionHoldings}
 */
public record ShareFetchPart(String groupId, long session, long owner, List<TopicIdPartition> partitions,
        int maxRecords,
        boolean isStrict, int batchSize, int minBytes, int maxBytes, boolean isFirst, boolean isLast,
        boolean allowsLastDelivery) {
    Acquisition wish(int records, boolean isFirstOfShard) {
        return new Acquisition(owner, records, isStrict, batchSize, isFirst && isFirstOfShard,
                allowsLastDelivery);
    }
}

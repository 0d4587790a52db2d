package io.tidemark.broker.share.partition;

import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;

/** The configs of share groups, as they are now. Thread-safe. */
interface ShareGroupRules {
    /** The query for the end of the log. */
    OffsetQuery LATEST = new OffsetQuery(OffsetQuery.LATEST, PartitionFetch.NO_EPOCH, false, false);

    /** Returns what deliveries follow. */
    DeliveryRules of(String groupId);

    /** Whether a group gets only records of committed transactions. */
    boolean isReadCommitted(String groupId);

    /** Returns the query for the offset at which a group begins that has none. */
    OffsetQuery begin(String groupId, long wallMs);
}

package io.tidemark.broker.replica;

import io.tidemark.common.port.Clock;
import io.tidemark.replication.directory.LogStore;
import org.apache.kafka.common.TopicPartition;

/** The work on a store's logs that waits for I/O threads; shared by all shards. */
record LogQueues(BatchingQueue<LogStore.NewLog> openings, BatchingQueue<TopicPartition> deletions,
        PendingOpenings pendingOpenings) {
    /** Logs of a small batch still have syncs of their own, which on a slow disk should be spread over the threads. */
    private static final int SMALL_OPENING_BATCH = 10;

    LogQueues(LogStore store, Clock clock) {
        this(new BatchingQueue<>(SMALL_OPENING_BATCH, store.minBulkSize(), store::createInBulk),
                new BatchingQueue<>(1, store.minBulkSize(), store::prepareDeletions),
                new PendingOpenings(clock));
    }
}

package io.tidemark.broker.replica;

import io.tidemark.replication.directory.LogStore;
import org.apache.kafka.common.TopicPartition;

/** The work on a store's logs that waits for I/O threads; shared by all shards. */
record LogQueues(BatchingQueue<LogStore.NewLog> openings, BatchingQueue<TopicPartition> deletions) {
    LogQueues(LogStore store) {
        this(new BatchingQueue<>(store.minBulkSize(), store::createInBulk),
                new BatchingQueue<>(store.minBulkSize(), store::prepareDeletions));
    }
}

package io.tidemark.broker.replica;

import io.tidemark.common.port.Clock;
import io.tidemark.replication.directory.LogStore;
import org.apache.kafka.common.TopicPartition;

/** The work on a store's logs that waits for I/O threads; shared by all shards. */
record LogQueues(BatchingQueue<TopicPartition> deletions, PendingOpenings pendingOpenings) {
    LogQueues(LogStore store, Clock clock) {
        this(new BatchingQueue<>(store.minBulkSize(), store::prepareDeletions), new PendingOpenings(clock));
    }
}

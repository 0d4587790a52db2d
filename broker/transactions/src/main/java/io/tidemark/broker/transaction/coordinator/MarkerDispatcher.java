package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.transactional.TransactionEnd;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Sends a coordinator's transaction markers. Called on the coordinator's shard. */
@FunctionalInterface
interface MarkerDispatcher {
    /** Sends them once. The result is passed to {@link TransactionCompletion#onMarkersWritten}, unless it is lost. */
    void send(String transactionalId, TransactionEnd end, Set<TopicPartition> partitions);
}

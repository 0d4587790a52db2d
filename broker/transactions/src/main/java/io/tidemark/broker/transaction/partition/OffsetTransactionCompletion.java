package io.tidemark.broker.transaction.partition;

import io.tidemark.broker.transactional.TransactionEnd;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** Ends transactions in partitions of {@code __consumer_offsets}, through the group coordinator that leads them. */
@FunctionalInterface
public interface OffsetTransactionCompletion {
    /**
     * Appends a marker. Called on the partition's shard.
     *
     * @param partition of {@code __consumer_offsets}
     * @param callback called once, on any thread: with NONE once the marker is committed
     */
    void complete(int partition, TransactionEnd end, Consumer<Errors> callback);
}

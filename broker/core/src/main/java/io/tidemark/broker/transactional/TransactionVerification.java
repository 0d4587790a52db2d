package io.tidemark.broker.transactional;

import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Admits transactional writes to partitions that this broker leads, once the transaction's coordinator has recorded the
 * partition as part of the transaction: so the partition gets the marker, too. Thread-safe.
 */
public interface TransactionVerification {
    /**
     * Verifies that a partition is part of a producer's transaction, or adds it.
     *
     * @param isAdded whether to add the partition to the transaction (KIP-890); otherwise it must be part of it already
     * @param callback called once with the coordinator's result, or with the reason why it could not be reached. With
     *             NONE it is called on the partition's shard, and what it appends before it returns is part of the
     *             transaction. Calls of one producer for one partition complete in their order.
     */
    void addOrVerify(TopicPartition partition, TransactionalProducer producer, boolean isAdded,
            Consumer<Errors> callback);
}

package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.produce.BatchFrame;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.replication.request.ProduceResult;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Verifies transactional batches before they are appended. The {@link TransactionVerification} adds the partition to
 * the transaction (KIP-890), or checks for older producers that they have added it themselves.
 */
final class TransactionalAppends {
    /** From this version on producers can abort a transaction after an error, and continue (KIP-890). */
    private static final short FIRST_WITH_ABORTABLE = 11;

    /** From this version on producers do not add partitions themselves. */
    private static final short FIRST_THAT_ADDS = 12;

    private final TransactionVerification verification;

    TransactionalAppends(TransactionVerification verification) {
        this.verification = verification;
    }

    /** Returns whether a batch is transactional. */
    static boolean isTransactional(PartitionAppend append, ProduceRequestData body) {
        return body.transactionalId() != null && BatchFrame.isOfTransaction(append.openBatch());
    }

    /**
     * Appends the batch when it is verified, or refuses it.
     *
     * @param whenVerified appends the batch; called on the shard
     */
    void appendVerified(ShardReplicas on, PartitionAppend append, ApiRequest<ProduceRequestData> request,
            Runnable whenVerified) {
        ByteBuffer batch = append.openBatch();
        // Once the partition is part of the transaction it gets a marker, and with that a state of the producer.
        ProduceResult refusal = on.find(append.openTarget()) instanceof PartitionLookup.Hosted(var partition)
                ? partition.precheck(batch)
                : null;
        if (refusal != null) {
            append.refuse(refusal.error(), refusal.message());
            return;
        }
        TransactionalProducer producer = new TransactionalProducer(request.body().transactionalId(),
                BatchFrame.producerId(batch), BatchFrame.producerEpoch(batch));
        verification.addOrVerify(append.openTarget().topicPartition(), producer,
                request.version() >= FIRST_THAT_ADDS, error -> {
                    if (error != Errors.NONE)
                        refuse(on, append, request.version(), error);
                    else if (on.shard().inShard())
                        whenVerified.run();
                    else // The broker has gained the partition meanwhile, on another shard.
                        append.refuse(Errors.NOT_LEADER_OR_FOLLOWER, null);
                });
    }

    private static void refuse(ShardReplicas on, PartitionAppend append, short version, Errors error) {
        switch (error) {
            case TRANSACTION_ABORTABLE, INVALID_TXN_STATE -> {
                if (version >= FIRST_WITH_ABORTABLE)
                    append.refuse(Errors.TRANSACTION_ABORTABLE, null);
                else
                    append.refuse(Errors.INVALID_TXN_STATE,
                            "The partition was not added to the transaction.");
            }
            case PRODUCER_FENCED -> append.refuse(Errors.INVALID_PRODUCER_EPOCH, null);
            case CONCURRENT_TRANSACTIONS, NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS,
                    COORDINATOR_NOT_AVAILABLE ->
                refuseRetriably(on, append, Errors.NOT_ENOUGH_REPLICAS);
            case NOT_LEADER_OR_FOLLOWER -> refuseRetriably(on, append, error);
            default -> append.refuse(error, null);
        }
    }

    /** Refuses the batch with an error that every client retries. NOT_ENOUGH_REPLICAS has no other meaning to it. */
    private static void refuseRetriably(ShardReplicas on, PartitionAppend append, Errors error) {
        if (on.shard().inShard()
                && on.find(append
                        .openTarget()) instanceof PartitionLookup.Hosted(var partition))
            partition.recordRefused(append.openBatch());
        append.refuse(error, null);
    }
}

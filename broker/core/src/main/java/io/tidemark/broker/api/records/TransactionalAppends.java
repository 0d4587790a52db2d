package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.produce.BatchFrame;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.request.ProduceResult;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Verifies transactional batches before they are appended. The {@link TransactionVerification} adds the partition to
 * the transaction (KIP-890), or checks for older producers that they have added it themselves.
 */
record TransactionalAppends(Shard shard, TransactionVerification verification) {
    /** From this version on producers can abort a transaction after an error, and continue (KIP-890). */
    private static final short FIRST_WITH_ABORTABLE = 11;

    /** From this version on producers do not add partitions themselves. */
    private static final short FIRST_THAT_ADDS = 12;

    /** The stage that verifies a transactional batch, or refuses it. */
    boolean verify(ClientWrite write) {
        ApiRequest<ProduceRequestData> request = write.request();
        ByteBuffer batch = write.batch();
        if (request.body().transactionalId() == null || !BatchFrame.isOfTransaction(batch))
            return true;
        // Once the partition is part of the transaction it gets a marker, and with that a state of the producer.
        ProduceResult refusal = write.partition().precheck(batch);
        if (refusal != null) {
            write.append().refuse(refusal.error(), refusal.message());
            return false;
        }
        TransactionalProducer producer = new TransactionalProducer(request.body().transactionalId(),
                BatchFrame.producerId(batch), BatchFrame.producerEpoch(batch));
        verification.addOrVerify(write.append().openTarget().topicPartition(), producer,
                request.version() >= FIRST_THAT_ADDS, error -> {
                    if (error != Errors.NONE)
                        refuse(write, error);
                    else if (shard.inShard())
                        write.proceed();
                    else // The broker has lost the partition meanwhile, and gained it on another shard.
                        write.append().refuse(Errors.NOT_LEADER_OR_FOLLOWER, null);
                });
        return false;
    }

    private void refuse(ClientWrite write, Errors error) {
        PartitionAppend append = write.append();
        switch (error) {
            case TRANSACTION_ABORTABLE, INVALID_TXN_STATE -> {
                if (write.request().version() >= FIRST_WITH_ABORTABLE)
                    append.refuse(Errors.TRANSACTION_ABORTABLE, null);
                else
                    append.refuse(Errors.INVALID_TXN_STATE,
                            "The partition was not added to the transaction.");
            }
            case PRODUCER_FENCED -> append.refuse(Errors.INVALID_PRODUCER_EPOCH, null);
            case CONCURRENT_TRANSACTIONS, NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS,
                    COORDINATOR_NOT_AVAILABLE ->
                refuseRetriably(write, Errors.NOT_ENOUGH_REPLICAS);
            case NOT_LEADER_OR_FOLLOWER -> refuseRetriably(write, error);
            default -> append.refuse(error, null);
        }
    }

    /** Refuses the batch with an error that every client retries. NOT_ENOUGH_REPLICAS has no other meaning to it. */
    private void refuseRetriably(ClientWrite write, Errors error) {
        if (shard.inShard())
            write.partition().recordRefused(write.batch());
        write.append().refuse(error, null);
    }
}

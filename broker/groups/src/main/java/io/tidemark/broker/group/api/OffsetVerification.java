package io.tidemark.broker.group.api;

import io.tidemark.broker.replica.ReplicaMigrations;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.broker.transactional.TransactionalProducer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Verifies transactional offsets, and does so again if their partition has tried to migrate meanwhile. A migration defers
 * both offsets and markers, so the offsets could otherwise be written after the marker that ends their transaction.
 * Thread-safe.
 */
record OffsetVerification(TransactionVerification verification,
        ReplicaMigrations migrations) implements TransactionVerification {
    /** After so many attempts the client gets a retriable error. */
    private static final int MAX_ATTEMPTS = 3;

    @Override
    public void addOrVerify(TopicPartition partition, TransactionalProducer producer, boolean isAdded,
            Consumer<Errors> callback) {
        attempt(partition, producer, isAdded, callback, 1);
    }

    private void attempt(TopicPartition partition, TransactionalProducer producer, boolean isAdded,
            Consumer<Errors> callback, int number) {
        BooleanSupplier mayHaveMigrated = migrations.watch(partition);
        verification.addOrVerify(partition, producer, isAdded, error -> {
            if ((error != Errors.NONE && error != Errors.NOT_LEADER_OR_FOLLOWER)
                    || !mayHaveMigrated.getAsBoolean())
                callback.accept(error);
            else if (number == MAX_ATTEMPTS)
                callback.accept(Errors.COORDINATOR_NOT_AVAILABLE);
            else
                migrations.afterMigration(partition,
                        () -> attempt(partition, producer, isAdded, callback, number + 1),
                        () -> callback.accept(Errors.COORDINATOR_NOT_AVAILABLE));
        });
    }
}

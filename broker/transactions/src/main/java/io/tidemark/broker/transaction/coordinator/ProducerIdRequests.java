package io.tidemark.broker.transaction.coordinator;

/** Requests a new producer id for a timed-out transaction whose producer has exhausted its epochs. */
@FunctionalInterface
interface ProducerIdRequests {
    /**
     * Calls {@link TransactionCompletion#abortIfTimedOut} with the new id, or does nothing when none arrives in time.
     */
    void request(String transactionalId);
}

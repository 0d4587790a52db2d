package io.tidemark.broker.coordinator;

import java.util.List;

/**
 * The context of one step of a {@link StateMachine}: its inputs, and the effects that it requests. They are applied
 * after the step, in their order. Valid only during the step, on the partition's shard.
 *
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
public interface CoordinatorStep<S, R> {
    /** Monotonic milliseconds since an arbitrary moment; for deadlines. */
    long nowMs();

    /** Milliseconds since the epoch, which may jump; for stored times. */
    long wallMs();

    /** As {@link #wallMs}, but no later than most nodes agree on; for what is deleted because of its age. */
    default long agreedMs() {
        return wallMs();
    }

    /** The state with all appends of earlier steps, committed or not. Decisions are based on it. */
    S newest();

    /** The state of the committed records, which no failure can undo. Responses that show state are based on it. */
    S committed();

    /**
     * Appends records as one batch: all of them or none.
     *
     * @param records at least one
     */
    void append(List<R> records, AppendCallback<S, R> callback);

    /**
     * Appends records in as many batches as necessary; after a crash or an error the log may have only the first ones.
     *
     * @param records at least one
     * @param callback called once: with NONE if all are committed, otherwise with the first error
     */
    void appendInParts(List<R> records, AppendCallback<S, R> callback);

    /**
     * As {@link #append}, within a producer's transaction: the records take effect once it commits. The caller must
     * have verified that the transaction is open.
     */
    void appendInTransaction(long producerId, short producerEpoch, List<R> records,
            AppendCallback<S, R> callback);

    /**
     * Deletes the records below an offset on all replicas. They must be committed and obsolete. If it fails, they stay
     * until the next call.
     */
    void deleteRecords(long beforeOffset);

    /**
     * Calls {@link StateMachine#onTimer} after a delay; replaces a running timer with the same name.
     *
     * @param name compared by {@code equals}
     */
    void setTimer(Object name, long delayMs);

    /**
     * As {@link #setTimer}, for the next slice of a long job. It is delayed further while the shard has just run a slice
     * of another coordinator.
     */
    default void setSliceTimer(Object name, long delayMs) {
        setTimer(name, delayMs);
    }

    /** Cancels a timer; no effect if there is none. */
    void cancelTimer(Object name);
}

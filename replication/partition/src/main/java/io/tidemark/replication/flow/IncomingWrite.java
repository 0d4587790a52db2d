package io.tidemark.replication.flow;

/** A client's batch that is not appended yet. Either {@link #proceed} or {@link #drop} is called, once, on the shard. */
public interface IncomingWrite {
    long NO_DEADLINE = Long.MAX_VALUE;

    int bytes();

    /** Returns whether its response waits for the followers, as with acks=all. */
    boolean awaitsReplication();

    /** Returns whether it would be stored twice if it timed out after its append, as with acks=all without idempotence. */
    default boolean risksDuplicate() {
        return false;
    }

    /** Returns whether its client expects a response, but has disconnected. That client will send the batch again. */
    boolean isAbandoned();

    /** Returns how long its connection has already held it back, until the writes before it were replicated. */
    default long heldMs() {
        return 0;
    }

    /** Returns until when it may wait for replication before its client would give up, by the monotonic clock. */
    default long deadlineMs() {
        return NO_DEADLINE;
    }

    /** Identifies its connection. Only the writes of one connection keep their order. */
    Object connection();

    /** Describes its client for operators. Called only if the write is held back. */
    String writer();

    /** Appends the batch, or refuses it. The replica may have lost its leadership while the write was held back. */
    void proceed();

    /** Ends an abandoned write without an append. */
    void drop();
}

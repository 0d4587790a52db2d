package io.tidemark.replication.flow;

/**
 * A client's batch that is not appended yet. Unless it passes at once, either {@link #proceed} or {@link #drop} is
 * called, once, on the shard.
 */
public interface IncomingWrite {
    int bytes();

    /** Returns whether it counts as a write with acks=all, and so also waits for the replication window. */
    boolean awaitsReplication();

    /** Returns whether its client expects a response, but has disconnected. That client will send the batch again. */
    boolean isAbandoned();

    /** Returns how long its connection has already held it back, until the writes before it were replicated. */
    default long heldMs() {
        return 0;
    }

    /** Returns the time after which it is no longer appended if it has had to wait, by the monotonic clock. */
    long deadlineMs();

    /** Returns the time by which the followers must have copied a backlog, if it is to be appended behind that. */
    default long backlogDeadlineMs() {
        return deadlineMs();
    }

    /** Identifies its connection. Only the writes of one connection keep their order. */
    Object connection();

    /** Describes its client for operators. Called only if the write is held back. */
    String writer();

    /** Appends the batch, or refuses it. The replica may have lost its leadership while the write was held back. */
    void proceed();

    /** Ends a write without an append, because it is abandoned or its deadline has passed. */
    void drop();
}

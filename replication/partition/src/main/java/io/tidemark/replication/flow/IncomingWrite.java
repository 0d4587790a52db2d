package io.tidemark.replication.flow;

import org.jspecify.annotations.Nullable;

/** A client's batch that is not appended yet. Either {@link #proceed} or {@link #drop} is called, once, on the shard. */
public interface IncomingWrite {
    int bytes();

    /** Returns whether its response waits for the followers, as with acks=all. */
    boolean awaitsReplication();

    /** Returns whether its client expects a response, but has disconnected. That client will send the batch again. */
    boolean isAbandoned();

    /** Returns how long its connection has already held it back, until the writes before it were replicated. */
    default long heldMs() {
        return 0;
    }

    /** Returns null if it may wait for any time. Called only if the write is held back. */
    default @Nullable Patience patience() {
        return null;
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

package io.tidemark.broker.share.deadletter;

import java.util.ArrayDeque;
import java.util.Queue;

/** Limits the memory for the contents of records in all batches that are being built or sent. Owned by the shard. */
final class CopyBudget {
    /** The maximum number of bytes; a single request may exceed it. */
    static final long MAX_BYTES = 8 << 20;

    /**
     * The most that a batch reserves, so that one slow topic does not stop all others. A batch is larger only by a single
     * record of several MiB, and at most two such batches exist at a time.
     */
    static final long MAX_SHARE_BYTES = MAX_BYTES / 2;

    private record Request(long bytes, Runnable granted) {}

    private final Queue<Request> waiting = new ArrayDeque<>();
    private long used;

    /** Runs a task once there is room, in the order of the calls. {@link #release} returns the bytes. */
    void acquire(long bytes, Runnable granted) {
        waiting.add(new Request(bytes, granted));
        grant();
    }

    void release(long bytes) {
        used -= bytes;
        grant();
    }

    private void grant() {
        for (Request next = waiting.peek(); next != null
                && (used == 0 || used + next.bytes() <= MAX_BYTES); next = waiting.peek()) {
            waiting.remove();
            used += next.bytes();
            next.granted().run();
        }
    }
}

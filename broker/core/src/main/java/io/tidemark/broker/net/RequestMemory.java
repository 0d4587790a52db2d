package io.tidemark.broker.net;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of requests, of all connections together. When the limit is reached, no connection reads on
 * except one that holds the pass: it may complete its current frame, so that clients with half of a large frame each
 * cannot block each other for ever. The limit can be exceeded by one read from each socket, since a connection
 * notices it only afterwards. The heap of decoded requests has a limit of its own; see {@link ConnectionHeap}.
 * Safe on any thread.
 */
final class RequestMemory {
    private final long bound;
    private final ClientMemoryLimit partialFrames;
    private final long heapBound;
    private final ClientMemoryLimit decoded;
    private final AtomicLong used = new AtomicLong();
    private final AtomicReference<@Nullable Object> pass = new AtomicReference<>();

    /** At most one entry for each waiting connection. */
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

    /** @param bound of the frames, in bytes; {@link Long#MAX_VALUE} for no limit */
    RequestMemory(long bound, long maxHeapBytes) {
        this.bound = bound;
        partialFrames = new ClientMemoryLimit(bound / 2, NetLimits.PARTIAL_GRACE_MS);
        heapBound = maxHeapBytes / NetLimits.DECODED_ONE_IN;
        decoded = new ClientMemoryLimit(heapBound / 2, NetLimits.DECODED_GRACE_MS);
    }

    /** Returns the limiter of decoded messages: above half of their heap, the connections that wait longest are closed. */
    ClientMemoryLimit decoded() {
        return decoded;
    }

    /** Followers may exceed the limit by half, so that clients cannot stop replication. */
    boolean hasHeapFor(long bytes, boolean isOfFollower) {
        return decoded.total() + bytes <= heapBound + (isOfFollower ? heapBound / 2 : 0);
    }

    /** Returns the limiter of incomplete frames: above half of the memory, the slowest connections are closed. */
    ClientMemoryLimit partialFrames() {
        return partialFrames;
    }

    /** Adds received bytes. */
    void take(long bytes) {
        used.addAndGet(bytes);
    }

    /** Subtracts released bytes, and wakes up the waiting connections if there is free memory. */
    void give(long bytes) {
        long left = used.addAndGet(-bytes);
        if (left < 0)
            throw new IllegalStateException("more request memory was released than reserved: " + left);
        if (left < bound)
            wakeAll();
    }

    /**
     * Returns whether a connection may continue to read.
     *
     * @param amidFrame whether it has an incomplete frame, which it may complete if no other connection holds the pass
     */
    @SuppressWarnings("ReferenceEquality")
    boolean mayRead(Object connection, boolean amidFrame) {
        if (used.get() < bound)
            return true;
        return amidFrame && (pass.get() == connection || pass.compareAndSet(null, connection));
    }

    /** Releases the pass if the connection holds it: its frame is complete, or it has closed. */
    @SuppressWarnings("ReferenceEquality")
    void returnPass(Object connection) {
        // Even an exchange that fails would take the cache line from the other shards.
        if (pass.get() == connection && pass.compareAndSet(connection, null))
            wakeAll();
    }

    /** Runs a callback once, when there may be free memory. */
    void whenAvailable(Runnable callback) {
        waiting.add(callback);
        if (used.get() < bound)
            wakeAll();
    }

    private void wakeAll() {
        for (Runnable next = waiting.poll(); next != null; next = waiting.poll())
            next.run();
    }

    long used() {
        return used.get();
    }
}

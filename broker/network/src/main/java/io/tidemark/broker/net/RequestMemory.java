package io.tidemark.broker.net;

import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.memory.FrameMemory;

/**
 * The memory of requests, of all connections together: the direct memory of their frames ({@link ConnectionMemory}),
 * and the heap of the decoded messages ({@link ConnectionHeap}). Safe on any thread.
 */
final class RequestMemory {
    /** A user with at most this part of the heap's limit is not the reason that it is reached. */
    private static final int MODEST_USER_ONE_IN = 16;

    private final FrameMemory frames;
    private final long heapBound;
    private final ClientMemoryLimit decoded;

    /** @param bound of the frames, in bytes; {@link Long#MAX_VALUE} for no limit */
    RequestMemory(long bound, long maxHeapBytes, ConnectionHosts hosts) {
        this(new FrameMemory(bound, hosts.shards().all(), hosts.withoutPartitions()), maxHeapBytes);
    }

    RequestMemory(FrameMemory frames, long maxHeapBytes) {
        this.frames = frames;
        heapBound = maxHeapBytes / NetLimits.DECODED_ONE_IN;
        decoded = new ClientMemoryLimit(heapBound / 2, NetLimits.DECODED_GRACE_MS);
    }

    FrameMemory frames() {
        return frames;
    }

    /** Returns the limiter of decoded messages: above half of their heap, the connections that wait longest are closed. */
    ClientMemoryLimit decoded() {
        return decoded;
    }

    /**
     * Followers may exceed the limit by half, so that clients cannot stop replication, and users who have little by a
     * quarter, so that one user cannot keep the others out.
     */
    boolean hasHeapFor(long bytes, String user, boolean isOfFollower) {
        long excess = decoded.total() + bytes - heapBound;
        if (excess <= (isOfFollower ? heapBound / 2 : 0))
            return true;
        return excess <= heapBound / 4 && decoded.bytesOf(user) + bytes <= heapBound / MODEST_USER_ONE_IN;
    }

    /** Returns the bytes that are reserved for frames. */
    long used() {
        return frames.usedBytes();
    }
}

package io.tidemark.broker.http;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the unfinished bodies of requests that claim a signature, which anyone can send. A real sender finishes its body
 * within moments, so the oldest one makes room: clients that hold theirs back cannot keep it out. Owned by the event loop.
 */
final class UnprovenBodies {
    /** A body takes up to twice its size, so these take at most half of the memory for records. */
    private static final int BUFFERED_ONE_IN = 8;

    /** The bytes of each body by the action that refuses it, the oldest first. */
    private final SequencedMap<Runnable, Integer> bodies = new LinkedHashMap<>();
    private final long maxBytes;
    private final AtomicLong evictions = new AtomicLong();
    private long totalBytes;

    UnprovenBodies(HttpLimits limits) {
        maxBytes = limits.maxBufferedBytes() / BUFFERED_ONE_IN;
    }

    /** Counts more bytes of a body, and refuses as many bodies as necessary, which may include this one. */
    void add(Runnable refusal, int bytes) {
        bodies.merge(refusal, bytes, Integer::sum);
        totalBytes += bytes;
        while (totalBytes > maxBytes) {
            Map.Entry<Runnable, Integer> oldest = bodies.pollFirstEntry();
            totalBytes -= oldest.getValue();
            evictions.incrementAndGet();
            oldest.getKey().run();
        }
    }

    /** Safe on any thread. */
    long evictions() {
        return evictions.get();
    }

    void remove(Runnable refusal) {
        Integer bytes = bodies.remove(refusal);
        if (bytes != null)
            totalBytes -= bytes;
    }
}

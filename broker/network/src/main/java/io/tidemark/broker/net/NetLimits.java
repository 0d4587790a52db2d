package io.tidemark.broker.net;

import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.system.DirectMemory;

/**
 * The limits on clients' connections and requests.
 *
 * @param maxFrameBytes of one request ({@code socket.request.max.bytes})
 * @param requestMemoryBytes of the frames of all connections ({@code queued.max.request.bytes})
 * @param maxIdleMs after which a connection without a request is closed ({@code connections.max.idle.ms}); 0 for never
 * @param maxFrameMs how long one frame may take to arrive
 * @param maxLoginMs how long a client may take to log in, from the connection on
 */
public record NetLimits(int maxFrameBytes, long requestMemoryBytes, long maxIdleMs, long maxFrameMs,
        long maxLoginMs) {
    /** The most pending requests of one connection; further ones are not read. */
    static final int MAX_UNANSWERED = 64;

    /**
     * A connection whose records of this size are not written yet is not read. That is how a partition that holds writes
     * back slows their client down.
     */
    static final int MAX_UNWRITTEN_BYTES = 1 << 20;

    /** The same while half of their memory is in use, so that the rest stays free for connections without a backlog. */
    static final int MAX_UNWRITTEN_BYTES_IF_SCARCE = 64 << 10;

    /**
     * How long one connection may occupy its shard before other connections are served. Longer than the pipelined
     * requests of a busy producer take, since their records are appended in one write. Without this limit, 1,000
     * connections that pipeline requests and never read raise the p99 latency of other clients to 2.9 times its value.
     */
    static final long LONG_TURN_NANOS = 500_000;

    static final long MIN_UNSENT_BYTES = 32L << 20;
    private static final int UNSENT_ONE_IN = 16;

    /** Unsent bytes per connection that do not count towards {@link #unsentBytes}. */
    static final long FREE_UNSENT_BYTES = 8 << 10;

    /**
     * The most unsent bytes that the kernel buffers for a connection. Without this limit it buffers megabytes for
     * each client that does not read, and the broker would have to build all of these responses first. File regions
     * cost nothing to build, so the limit is removed on a connection that gets some.
     */
    static final long UNSENT_IN_KERNEL_BYTES = 128 << 10;

    /** How long a client may read nothing while {@link #unsentBytes} is exceeded. */
    static final long UNREAD_GRACE_MS = 200;

    /** A frame of which fewer than {@link #MIN_PROGRESS_BYTES} arrive in this time is stalled, and may lose its memory. */
    static final long PARTIAL_GRACE_MS = 1_000;
    static final int MIN_PROGRESS_BYTES = 4 << 10;

    /** A frame is slow if less of it has arrived in this time than is still missing. */
    static final long PACE_CHECK_MS = 100;

    /** For how long a connection counts as slow after one of its frames took longer than {@link #PARTIAL_GRACE_MS}. */
    static final long SLOW_SENDER_MS = 60_000;

    /** The part of the heap for decoded requests, and for responses that wait behind them. */
    static final int DECODED_ONE_IN = 4;

    /** Heap per connection that does not count towards that part, so that a small request always passes. */
    static final long FREE_DECODED_BYTES = 4 << 10;

    /** How long a connection may wait for a response while more than half of that part is in use. */
    static final long DECODED_GRACE_MS = 1_000;

    /** No client of Kafka's waits longer for a connection ({@code socket.connection.setup.timeout.max.ms}). */
    static final long LONGEST_LOGIN_MS = 30_000;

    /** How long one frame may take to arrive; a slower client would hold memory that others need. */
    static final long SLOWEST_FRAME_MS = 60_000;

    public NetLimits {
        if (maxFrameBytes < 1 || requestMemoryBytes < 1 || maxIdleMs < 0 || maxFrameMs < 1
                || maxLoginMs < 1)
            throw new IllegalArgumentException("invalid network limits: " + maxFrameBytes + ", "
                    + requestMemoryBytes + ", " + maxIdleMs + ", " + maxFrameMs);
    }

    /**
     * Returns the most bytes of responses in memory that clients have not read, of all connections. File regions do not
     * count.
     */
    static long unsentBytes(long directMemoryBytes) {
        return Math.max(MIN_UNSENT_BYTES, directMemoryBytes / UNSENT_ONE_IN);
    }

    /** Returns how often a connection is checked for being idle or slow. */
    long checkMs() {
        return Math.min(maxFrameMs, maxIdleMs == 0 ? Long.MAX_VALUE : maxIdleMs) / 2 + 1;
    }

    /** Reads the limits from the node's configuration. A memory limit that is not positive means no limit. */
    public static NetLimits of(NodeConfig config) {
        int frame = config.get(ListenerKeys.SOCKET_REQUEST_MAX_BYTES);
        long memory = config.get(ListenerKeys.QUEUED_MAX_REQUEST_BYTES);
        long idleMs = Math.max(0, config.get(ListenerKeys.CONNECTIONS_MAX_IDLE_MS));
        if (config.source(ListenerKeys.QUEUED_MAX_REQUEST_BYTES) == ConfigSource.DEFAULT_CONFIG)
            memory = Math.clamp(memory, DirectMemory.maxBytes() / 4, DirectMemory.maxBytes() / 2);
        return new NetLimits(frame, memory <= 0 ? Long.MAX_VALUE : memory, idleMs, SLOWEST_FRAME_MS,
                LONGEST_LOGIN_MS);
    }
}

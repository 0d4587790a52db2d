package io.tidemark.broker.http;

/**
 * The bounds of an HTTP server.
 *
 * @param maxBufferedBytes the heap for the bodies of all requests and replies
 * @param timeoutMs how long a connection may wait for each of these: a request's body, the reply, and the client's
 *     reading of the reply
 * @param idleMs how long a connection may wait for the head of its next request
 */
public record HttpLimits(int maxConnections, long maxBufferedBytes, long timeoutMs, long idleMs) {
    /** A full chunk of Fluent Bit, 2 MB of MessagePack, becomes up to 7 MB of JSON. */
    public static final int MAX_RECORDS_BODY_BYTES = 8 << 20;
    static final int MAX_LINE_BYTES = 8 << 10;
    static final int MAX_HEADER_BYTES = 16 << 10;
    static final int MAX_HEADERS = 100;
    static final int MAX_BODY_BYTES = 4 << 20;
    /** Anyone can make a node hold and hash this much. It is the default size of a record. */
    static final int MAX_SIGNED_BODY_BYTES = 1 << 20;
    /** A body that could be served in parts is served whole, with one status, if it ends within this time and size. */
    static final int WHOLE_BODY_MS = 250;
    static final int WHOLE_BODY_BYTES = 128 << 10;
    /** The most that is read or written at once. A body that takes no more heap is never refused for lack of it. */
    static final int CHUNK_BYTES = 16 << 10;
    /** What the kernel takes beyond the bytes in flight. It would take megabytes for each client that does not read. */
    static final long MAX_UNSENT_BYTES = 64 << 10;
    /** How long the rest of a refused request is discarded. Closing at once would reset the connection, reply and all. */
    static final int LINGER_MS = 5_000;

    private static final int MAX_CONNECTIONS = 8_192;
    private static final int HEAP_BYTES_PER_CONNECTION = 256 << 10;
    private static final int BUFFERED_ONE_IN = 8;
    private static final int RESERVED_ONE_IN = 4;
    private static final int FOR_WRITES_ONE_IN = 8;
    private static final int TIMEOUT_MS = 60_000;

    public HttpLimits(int maxConnections, long maxBufferedBytes, long timeoutMs) {
        this(maxConnections, maxBufferedBytes, timeoutMs, timeoutMs);
    }

    public HttpLimits withIdleMs(long ms) {
        return new HttpLimits(maxConnections, maxBufferedBytes, timeoutMs, ms);
    }

    /** Returns how many connections may be used for records. The others remain for the registry and the console. */
    public int maxRecordConnections() {
        return maxConnections - Math.ceilDiv(maxConnections, RESERVED_ONE_IN);
    }

    /** Returns how many of the connections for records may be used for reads. The others remain for writes. */
    int maxReadConnections() {
        return maxRecordConnections() - Math.ceilDiv(maxRecordConnections(), FOR_WRITES_ONE_IN);
    }

    /** Returns the limits that suit a heap of this size. */
    public static HttpLimits forHeap(long heapBytes) {
        return new HttpLimits(Math.clamp(heapBytes / HEAP_BYTES_PER_CONNECTION, 1, MAX_CONNECTIONS),
                heapBytes / BUFFERED_ONE_IN, TIMEOUT_MS);
    }
}

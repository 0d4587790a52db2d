package io.tidemark.common.wire;

/**
 * Bounds the memory and the processor time that decoding one frame takes. Immutable; safe on any thread.
 *
 * <p>A <em>value</em> is anything that needs an object of its own and whose number the bytes determine: an array, each
 * of its elements, each known tagged field, a string that is not empty, a byte array, a buffer. A string or a byte
 * array counts once more for each {@value #RETAINED_BYTES_PER_VALUE} bytes, since it is copied. Decoding a frame of B
 * bytes with V values allocates at most {@value #HEAP_BYTES_PER_VALUE} V + {@value #HEAP_BYTES_PER_BYTE} B bytes of
 * heap and a few KiB, garbage included; a test checks that for every array of every message. As a value takes at least
 * one byte, a small frame cannot cause large allocations. The records in a frame are not read here and cost one value
 * for each partition.
 *
 * <p>A <em>probe</em> is a step in one of the hash tables that kafka-clients fills while it reads some messages
 * (CreateTopics, Produce, IncrementalAlterConfigs ...). A client that chooses the keys can make all of them collide,
 * and filling such a table then takes a number of steps that grows with the cube of its size: 20,000 colliding names,
 * in a request of less than a MiB, would block a thread for an hour. So the keys of messages with large arrays are
 * examined first (see {@link CollisionCheck}); the formula above includes the garbage of that. Keys that do not collide
 * on purpose pass in any number: 50,000 numbered topic names take 3 to 8 million probes.
 *
 * @param maxFrameBytes the frame without its length prefix ({@code socket.request.max.bytes})
 * @param maxArrayElements elements of one array; kafka-clients itself allows 1,000,000
 * @param maxStringBytes one string, in UTF-8; the protocol allows 32,767
 * @param maxTaggedFields unknown tagged fields of the whole frame
 * @param maxValues values of the whole frame
 * @param maxProbes probes of the whole frame
 */
public record WireLimits(int maxFrameBytes, int maxArrayElements, int maxStringBytes, int maxTaggedFields,
        int maxValues, long maxProbes) {
    /** The largest heap use per value, in bytes. */
    public static final int HEAP_BYTES_PER_VALUE = 256;

    /** An estimate of the heap that a value takes while its request waits, in bytes. */
    public static final int RETAINED_BYTES_PER_VALUE = 128;

    /** The largest heap use per byte of a frame, in bytes: fixed fields, and a string's chars of two bytes. */
    public static final int HEAP_BYTES_PER_BYTE = 8;

    private static final int HEAP_DIVISOR = 8;

    /** Requests of an authenticated client, or of any client where no authentication is required. */
    public static final WireLimits REQUESTS = new WireLimits(100 << 20, 1_000_000, Short.MAX_VALUE, 10_000,
            1_000_000, 20_000_000L);

    /** Requests of a client that has not authenticated yet: ApiVersions and the SASL exchange. */
    public static final WireLimits BEFORE_AUTHENTICATION = new WireLimits(512 << 10, 1_000, Short.MAX_VALUE,
            100, 20_000, 1_000_000L);

    /** Responses of another node: as large as a whole cluster's metadata. */
    public static final WireLimits RESPONSES = new WireLimits(256 << 20, 1_000_000, Short.MAX_VALUE, 100_000,
            16_000_000, 200_000_000L);

    public WireLimits {
        requirePositive("maxFrameBytes", maxFrameBytes);
        requirePositive("maxArrayElements", maxArrayElements);
        requirePositive("maxStringBytes", maxStringBytes);
        requirePositive("maxTaggedFields", maxTaggedFields);
        requirePositive("maxValues", maxValues);
        requirePositive("maxProbes", maxProbes);
    }

    /** These limits with another frame size, from 1 byte. */
    public WireLimits withMaxFrameBytes(int bytes) {
        return new WireLimits(bytes, maxArrayElements, maxStringBytes, maxTaggedFields, maxValues, maxProbes);
    }

    /** These limits with so few values that those of one frame take at most an eighth of a heap. */
    public WireLimits withinHeap(long heapBytes) {
        return new WireLimits(maxFrameBytes, maxArrayElements, maxStringBytes, maxTaggedFields,
                Math.clamp(heapBytes / HEAP_DIVISOR / HEAP_BYTES_PER_VALUE, 1, maxValues), maxProbes);
    }

    private static void requirePositive(String name, long value) {
        if (value <= 0) {
            throw new IllegalArgumentException(name + " must be positive, not " + value);
        }
    }
}

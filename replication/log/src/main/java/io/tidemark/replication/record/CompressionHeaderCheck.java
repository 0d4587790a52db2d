package io.tidemark.replication.record;

import java.nio.ByteBuffer;
import java.util.function.LongBinaryOperator;
import org.apache.kafka.common.record.internal.CompressionType;

/**
 * Checks by the first bytes of compressed records whether they can have the codec that their batch declares, before
 * they are decompressed. This rejects data that would make a decompressor allocate more memory than there is.
 */
public final class CompressionHeaderCheck {
    private static final short GZIP = 0x1f8b;
    private static final int LZ4 = 0x184D2204;
    private static final int ZSTD = 0xFD2FB528;

    /** The header of snappy-java's stream format: 0x82, SNAPPY, 0; two version numbers follow. */
    private static final long SNAPPY_STREAM = 0x82534E4150505900L;
    public static final int SNAPPY_STREAM_HEADER_BYTES = 16;

    /** The maximum compression ratio of snappy: three bytes copy 64 at most. */
    private static final long SNAPPY_MAX_RATIO = 22;

    private static final int MAX_VARINT_BITS = 35;
    private static final long IMPLAUSIBLE = -1;

    private CompressionHeaderCheck() {}

    /** Checks compressed bytes, from the position to the limit. */
    public static boolean isPlausible(CompressionType codec, ByteBuffer bytes) {
        return switch (codec) {
            case NONE -> true;
            case GZIP -> bytes.remaining() >= Short.BYTES && bytes.getShort(bytes.position()) == GZIP;
            case LZ4 -> bytes.remaining() >= Integer.BYTES && littleEndian(bytes) == LZ4;
            case ZSTD -> bytes.remaining() >= Integer.BYTES && littleEndian(bytes) == ZSTD;
            case SNAPPY -> largestSnappyBlock(bytes) != IMPLAUSIBLE;
        };
    }

    private static int littleEndian(ByteBuffer bytes) {
        return Integer.reverseBytes(bytes.getInt(bytes.position()));
    }

    /**
     * Returns the greatest uncompressed length in a stream of length-prefixed blocks, or that of a single raw block, which
     * has no magic bytes.
     */
    static long largestSnappyBlock(ByteBuffer bytes) {
        return reduceSnappyLengths(bytes, Math::max);
    }

    /** Returns the uncompressed length that plausible snappy data declares. */
    public static long snappyLength(ByteBuffer bytes) {
        return reduceSnappyLengths(bytes, Long::sum);
    }

    /** Returns whether snappy data is a stream of blocks, and not a single raw block. */
    public static boolean isSnappyStream(ByteBuffer bytes) {
        return bytes.remaining() >= SNAPPY_STREAM_HEADER_BYTES
                && bytes.getLong(bytes.position()) == SNAPPY_STREAM;
    }

    private static long reduceSnappyLengths(ByteBuffer bytes, LongBinaryOperator reduce) {
        if (!isSnappyStream(bytes))
            return blockLength(bytes, bytes.position(), bytes.remaining());
        int at = bytes.position() + SNAPPY_STREAM_HEADER_BYTES;
        long result = 0;
        while (bytes.limit() - at >= Integer.BYTES) {
            int size = bytes.getInt(at);
            at += Integer.BYTES;
            long length = size > bytes.limit() - at ? IMPLAUSIBLE : blockLength(bytes, at, size);
            if (length == IMPLAUSIBLE)
                return IMPLAUSIBLE;
            result = reduce.applyAsLong(result, length);
            at += size;
        }
        return at == bytes.limit() ? result : IMPLAUSIBLE;
    }

    /** Returns the uncompressed length of a block, a varint at its start, if it is possible for its size. */
    private static long blockLength(ByteBuffer bytes, int start, int size) {
        long length = 0;
        int shift = 0;
        for (int at = start; at < start + size && shift < MAX_VARINT_BITS; at++, shift += 7) {
            byte next = bytes.get(at);
            length |= (long) (next & 0x7f) << shift;
            if (next >= 0)
                return length <= SNAPPY_MAX_RATIO * size ? length : IMPLAUSIBLE;
        }
        return IMPLAUSIBLE;
    }
}

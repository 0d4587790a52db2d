package io.tidemark.broker.produce;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import net.jpountz.xxhash.XXHash32;
import net.jpountz.xxhash.XXHashFactory;

/**
 * Decompresses a single LZ4 frame of independent blocks without block checksums. Like kafka-clients, it verifies
 * neither the size nor the checksum of the content.
 *
 * <pre>
 *   magic int32 | flags int8 | maximum block size int8 | [content size int64] | header checksum int8
 *     | for each block: size int32, bytes | 0 int32 | [content checksum int32]
 * </pre>
 */
final class Lz4Decompressor implements FrameDecompressor {
    /** Version 1, with independent blocks. */
    private static final int REQUIRED_FLAGS = 0x60;
    private static final int HAS_CONTENT_SIZE = 0x08;
    private static final int HAS_CONTENT_CHECKSUM = 0x04;

    /** The bit in the size of a block that is not compressed. */
    private static final int UNCOMPRESSED = 0x8000_0000;

    private final LZ4SafeDecompressor blocks = LZ4Factory.fastestInstance().safeDecompressor();
    private final XXHash32 checksum = XXHashFactory.fastestInstance().hash32();

    @Override
    public boolean decompress(ByteBuffer in, ByteBuffer out) {
        in.order(ByteOrder.LITTLE_ENDIAN);
        int flagsAt = in.position() + Integer.BYTES;
        int flags = in.get(flagsAt);
        int maxBlockBytes = maxBlockBytes(in.get(flagsAt + 1));
        int descriptorBytes = (flags & HAS_CONTENT_SIZE) == 0 ? 2 : 2 + Long.BYTES;
        in.position(flagsAt + descriptorBytes);
        if ((flags & ~(HAS_CONTENT_SIZE | HAS_CONTENT_CHECKSUM)) != REQUIRED_FLAGS || maxBlockBytes == 0
                || in.get() != (byte) (checksum.hash(in, flagsAt, descriptorBytes, 0) >> 8)
                || !endsWithin(in, out.remaining() / maxBlockBytes))
            return false;
        for (int header = in.getInt(); header != 0; header = in.getInt()) {
            int size = header & ~UNCOMPRESSED;
            if (size > maxBlockBytes || !decompressBlock(in, header, out, maxBlockBytes))
                return false;
        }
        return in.remaining() == ((flags & HAS_CONTENT_CHECKSUM) == 0 ? 0 : Integer.BYTES);
    }

    /** Returns 0 for an invalid code. */
    private static int maxBlockBytes(byte code) {
        return switch (code) {
            case 0x40 -> 64 << 10;
            case 0x50 -> 256 << 10;
            case 0x60 -> 1 << 20;
            case 0x70 -> 4 << 20;
            default -> 0;
        };
    }

    private static boolean endsWithin(ByteBuffer in, int maxBlocks) {
        int at = in.position();
        for (int i = 0; i < maxBlocks && in.getInt(at) != 0; i++)
            at = Math.addExact(at + Integer.BYTES, in.getInt(at) & ~UNCOMPRESSED);
        return in.getInt(at) == 0;
    }

    /** Returns false for an empty block, at which Kafka's consumer stops reading. */
    private boolean decompressBlock(ByteBuffer in, int header, ByteBuffer out, int maxBlockBytes) {
        int size = header & ~UNCOMPRESSED;
        int length = size;
        // LZ4 checks the end of a block against the room that it is given, so that must be the same as in a consumer.
        if (header == size)
            length = blocks.decompress(in, in.position(), size, out, out.position(), maxBlockBytes);
        else
            out.put(out.position(), in, in.position(), size);
        in.position(in.position() + size);
        out.position(out.position() + length);
        return length > 0;
    }
}

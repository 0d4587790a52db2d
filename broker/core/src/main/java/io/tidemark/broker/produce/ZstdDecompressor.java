package io.tidemark.broker.produce;

import com.github.luben.zstd.ZstdDecompressCtx;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Decompresses a single zstd frame (RFC 8878) whose content is no larger than its window. In a longer frame, a match
 * could reach beyond the window, and whether zstd notices that depends on the frames that the context has seen before.
 *
 * <pre>
 *   magic int32 | descriptor int8 | [window int8] | [dictionary id] | [content size]
 *     | for each block: size, type and last flag int24, bytes | [checksum int32]
 * </pre>
 */
final class ZstdDecompressor implements FrameDecompressor {
    /** The context keeps a buffer of the window's size. This is the window of the levels up to 19. */
    private static final int MAX_WINDOW_BYTES = 8 << 20;
    private static final int MAX_BLOCK_BYTES = 128 << 10;
    private static final long UNKNOWN_SIZE = -1;

    private static final int CONTENT_SIZE_OF_8_BYTES = 0xc0;
    private static final int SINGLE_SEGMENT = 0x20;
    private static final int HAS_CHECKSUM = 0x04;
    private static final int HAS_DICTIONARY = 0x03;

    private static final int RLE_BLOCK = 1;
    private static final int COMPRESSED_BLOCK = 2;

    private final ZstdDecompressCtx context = new ZstdDecompressCtx();

    @Override
    public boolean decompress(ByteBuffer in, ByteBuffer out) {
        in.order(ByteOrder.LITTLE_ENDIAN);
        int start = in.position();
        int descriptor = in.position(start + Integer.BYTES).get() & 0xff;
        if ((descriptor & HAS_DICTIONARY) != 0 || descriptor >= CONTENT_SIZE_OF_8_BYTES)
            return false;
        long declaredWindow = (descriptor & SINGLE_SEGMENT) == 0 ? windowBytes(in.get()) : UNKNOWN_SIZE;
        long contentSize = readContentSize(in, descriptor);
        long window = declaredWindow == UNKNOWN_SIZE ? contentSize : declaredWindow;
        long sizeOfBlocks = skipBlocks(in);
        long maxSize = contentSize == UNKNOWN_SIZE ? sizeOfBlocks : contentSize;
        if (in.remaining() != ((descriptor & HAS_CHECKSUM) == 0 ? 0 : Integer.BYTES)
                || window > MAX_WINDOW_BYTES || maxSize > Math.min(window, out.remaining()))
            return false;
        return stream(in.position(start), out, (int) maxSize)
                && (contentSize == UNKNOWN_SIZE || out.position() == contentSize);
    }

    /**
     * With room for all of the content, zstd decompresses in a single pass, and then accepts oversized blocks that a
     * consumer's stream refuses. So the first call gets no room.
     */
    private boolean stream(ByteBuffer in, ByteBuffer out, int maxSize) {
        context.reset();
        boolean isComplete = context.decompressDirectByteBufferStream(out.limit(0), in)
                || context.decompressDirectByteBufferStream(out.limit(maxSize), in);
        return isComplete && !in.hasRemaining();
    }

    private static long windowBytes(byte code) {
        long base = 1024L << ((code & 0xff) >> 3);
        return base + base / 8 * (code & 7);
    }

    private static long readContentSize(ByteBuffer in, int descriptor) {
        return switch (descriptor >> 6) {
            case 0 -> (descriptor & SINGLE_SEGMENT) == 0 ? UNKNOWN_SIZE : in.get() & 0xff;
            case 1 -> 256 + (in.getShort() & 0xffff);
            default -> Integer.toUnsignedLong(in.getInt());
        };
    }

    /** Returns the most bytes that the blocks can decompress to. */
    private static long skipBlocks(ByteBuffer in) {
        long maxSize = 0;
        boolean isLast = false;
        while (!isLast) {
            int header = (in.getShort() & 0xffff) | (in.get() & 0xff) << 16;
            int type = (header >> 1) & 3;
            int size = header >> 3;
            isLast = (header & 1) != 0;
            maxSize += type == COMPRESSED_BLOCK ? MAX_BLOCK_BYTES : size;
            in.position(in.position() + (type == RLE_BLOCK ? 1 : size));
        }
        return maxSize;
    }

    @Override
    public void close() {
        context.close();
    }
}

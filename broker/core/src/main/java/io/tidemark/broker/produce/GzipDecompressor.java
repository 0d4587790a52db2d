package io.tidemark.broker.produce;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Decompresses a single gzip member without optional header fields (RFC 1952).
 *
 * <pre>
 *   magic int16 | method int8 | flags int8 | time int32 | extra flags int8 | system int8
 *     | deflated data | CRC-32 int32 | uncompressed size int32
 * </pre>
 */
final class GzipDecompressor implements FrameDecompressor {
    /** The magic, the method deflate, and no flags. */
    private static final int PLAIN_HEADER = 0x00088b1f;
    private static final int HEADER_BYTES = 10;
    private static final int TRAILER_BYTES = 8;

    private final Inflater inflater = new Inflater(true);
    private final CRC32 crc = new CRC32();

    @Override
    public boolean decompress(ByteBuffer in, ByteBuffer out) throws IOException {
        in.order(ByteOrder.LITTLE_ENDIAN);
        int size = in.getInt(in.limit() - Integer.BYTES);
        if (in.getInt(in.position()) != PLAIN_HEADER || Integer.toUnsignedLong(size) >= out.remaining())
            return false;
        try {
            inflater.setInput(in.position(in.position() + HEADER_BYTES));
            if (inflater.inflate(out) != size || !inflater.finished() || in.remaining() != TRAILER_BYTES)
                return false;
        } catch (DataFormatException e) {
            throw new IOException(e);
        } finally {
            inflater.reset();
        }
        crc.reset();
        crc.update(out.flip());
        return in.getInt() == (int) crc.getValue();
    }

    @Override
    public void close() {
        inflater.end();
    }
}

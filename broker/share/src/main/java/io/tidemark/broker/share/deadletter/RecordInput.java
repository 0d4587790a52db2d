package io.tidemark.broker.share.deadletter;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads the parts of records while they are decompressed, up to a number of bytes. Used by one thread. */
final class RecordInput {
    private static final int MAX_INT_BITS = 35;
    private static final int MAX_LONG_BITS = 70;

    private final InputStream in;
    private final long maxBytes;
    private long position;

    /** @param maxBytes how much may be read and skipped */
    RecordInput(InputStream in, long maxBytes) {
        this.in = in;
        this.maxBytes = maxBytes;
    }

    /** Returns how many bytes have been read and skipped. */
    long position() {
        return position;
    }

    int varint() throws IOException {
        return (int) number(MAX_INT_BITS);
    }

    long varlong() throws IOException {
        return number(MAX_LONG_BITS);
    }

    private long number(int maxBits) throws IOException {
        long value = 0;
        for (int shift = 0; shift < maxBits; shift += 7) {
            advance(1);
            int next = in.read();
            if (next < 0)
                throw new EOFException("the records are truncated");
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80)
                return (value >>> 1) ^ -(value & 1);
        }
        throw new IOException("a varint is too long");
    }

    /** Reads a key or a value; a negative length stands for null. */
    @Nullable
    ByteBuffer bytes(int length) throws IOException {
        if (length < 0)
            return null;
        advance(length);
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length)
            throw new EOFException("the records are truncated");
        return ByteBuffer.wrap(bytes);
    }

    void skip(long count) throws IOException {
        advance(count);
        in.skipNBytes(count);
    }

    private void advance(long count) throws IOException {
        if (count < 0 || count > maxBytes - position)
            throw new IOException("the records have more than " + maxBytes + " bytes, or wrong lengths");
        position += count;
    }
}

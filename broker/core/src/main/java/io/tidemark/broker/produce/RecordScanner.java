package io.tidemark.broker.produce;

import io.tidemark.broker.produce.FieldObserver.Kind;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a batch one after the other without keeping their content: a record that declares gigabytes
 * costs no memory, and the number of bytes read is bounded. Each record is parsed up to its last header, since a
 * consumer cannot skip a record with inconsistent lengths. Not thread-safe.
 *
 * <p>Every produced record passes through here, so this parser works in place on a buffer and allocates nothing. Code
 * that needs keys or values uses {@link io.tidemark.replication.record.RecordInput}, which reads a stream.
 *
 * <pre>
 *   length varint | attributes int8 | timestampDelta varlong | offsetDelta varint | key | value
 *     | count of headers varint | for each: key, value
 *   a key or a value: length varint, or -1 for null | bytes
 * </pre>
 */
final class RecordScanner {
    /** A record, or all of them together, exceed the maximum size. */
    static final class TooLarge extends IOException {
        private static final long serialVersionUID = 1;

        TooLarge(String what) {
            super(what);
        }
    }

    private static final int MAX_INT_BITS = 35;
    private static final int MAX_LONG_BITS = 70;
    private static final int NULL_LENGTH = -1;

    /** A record without key, value and headers. */
    private static final int MIN_RECORD_BYTES = 6;

    /** The most bytes of a {@linkplain #shortNumber short number}. */
    private static final int SHORT_BYTES = 3;

    private final ByteBuffer window;
    private final @Nullable InputStream in;
    private final long maxRecordBytes;
    private final long maxBytes;

    /** The number of bytes read before the start of the window. */
    private long bytesBeforeWindow;

    private long timestampDelta;
    private long offsetDelta;
    private boolean hasKey;
    private @Nullable FieldObserver observer;

    /** Reads uncompressed records, from the buffer's position to its limit. */
    RecordScanner(ByteBuffer records) {
        this(records, null, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /**
     * Reads records while they are decompressed.
     *
     * @param window the buffer for decompressed bytes, all of which is used
     * @param maxRecordBytes the maximum size of one record
     * @param maxBytes the maximum size of all records together
     */
    RecordScanner(InputStream in, byte[] window, long maxRecordBytes, long maxBytes) {
        this(ByteBuffer.wrap(window).limit(0), in, maxRecordBytes, maxBytes);
    }

    private RecordScanner(ByteBuffer window, @Nullable InputStream in, long maxRecordBytes, long maxBytes) {
        this.window = window;
        this.in = in;
        this.maxRecordBytes = maxRecordBytes;
        this.maxBytes = maxBytes;
        this.bytesBeforeWindow = -window.position();
    }

    void setObserver(@Nullable FieldObserver observer) {
        this.observer = observer;
    }

    /**
     * Reads the next record.
     *
     * @param index its index in the batch, for error messages
     * @throws IOException if there is none, or it is malformed
     */
    void next(int index) throws IOException {
        if (readFast())
            return;
        long length = varint();
        if (length < 1)
            throw new IOException("record " + index + " declares a length of " + length + " bytes");
        if (length > maxRecordBytes)
            throw new TooLarge(
                    "record %d has %d bytes, of %d at most".formatted(index, length, maxRecordBytes));
        long end = read() + length;
        oneByte();
        timestampDelta = unzigzag(unsigned(MAX_LONG_BITS));
        offsetDelta = varint();
        hasKey = skipField(index, end, Kind.KEY);
        skipField(index, end, Kind.VALUE);
        skipHeaders(index, end);
        if (read() != end)
            throw new IOException("record " + index + " has a length that does not match its fields");
        if (observer != null)
            observer.endRecord();
    }

    /**
     * Reads a typical record on a fast path: the window contains it and a few more bytes, its numbers are short, and
     * it has no headers. For any other record, and for a malformed one, nothing is consumed and the result is false.
     * With records of 100 bytes this takes a fraction of the time of the general path.
     */
    private boolean readFast() {
        int start = window.position();
        int last = window.limit() - SHORT_BYTES;
        int length = start > last ? -1 : shortNumber(start);
        int at = start + (length & SHORT_BYTES);
        int end = at + value(length);
        if (length < 0 || end - at < MIN_RECORD_BYTES || end - at > maxRecordBytes || end > last)
            return false;
        int timestamp = shortNumber(at + 1);
        at += 1 + (timestamp & SHORT_BYTES);
        int offset = shortNumber(at);
        at += offset & SHORT_BYTES;
        int key = at > end ? -1 : shortNumber(at);
        at += (key & SHORT_BYTES) + Math.max(0, value(key));
        int content = at > end ? -1 : shortNumber(at);
        at += (content & SHORT_BYTES) + Math.max(0, value(content));
        boolean isWhole = at == end - 1 && window.get(at) == 0;
        if (!isWhole || (timestamp | offset | key | content) < 0
                || Math.min(value(key), value(content)) < NULL_LENGTH)
            return false;
        timestampDelta = value(timestamp);
        offsetDelta = value(offset);
        hasKey = value(key) != NULL_LENGTH;
        window.position(end);
        showFast(key, content);
        return true;
    }

    /** Shows the record that the fast path has just read, given the lengths of its fields as short numbers. */
    private void showFast(int key, int content) {
        if (observer == null)
            return;
        int valueAt = window.position() - 1 - Math.max(0, value(content));
        observer.field(Kind.KEY, window, valueAt - (content & SHORT_BYTES) - value(key), value(key));
        observer.field(Kind.VALUE, window, valueAt, value(content));
        observer.endRecord();
    }

    /**
     * Reads a varint of up to three bytes and returns it with its byte count in the lowest two bits, or -1 if it is
     * longer.
     */
    private int shortNumber(int at) {
        byte first = window.get(at);
        if (first >= 0)
            return first << 2 | 1;
        byte second = window.get(at + 1);
        if (second >= 0)
            return ((first & 0x7f) | (second << 7)) << 2 | 2;
        byte third = window.get(at + 2);
        return third < 0 ? -1 : ((first & 0x7f) | ((second & 0x7f) << 7) | (third << 14)) << 2 | 3;
    }

    private static int value(int shortNumber) {
        int value = shortNumber >>> 2;
        return (value >>> 1) ^ -(value & 1);
    }

    private void skipHeaders(int index, long end) throws IOException {
        long count = varint();
        if (count < 0)
            throw new IOException("record " + index + " declares " + count + " headers");
        for (long i = 0; i < count; i++) {
            skipField(index, end, Kind.HEADER_NAME);
            skipField(index, end, Kind.HEADER_VALUE);
        }
    }

    /** Skips a key or a value, and returns whether it is not null. */
    private boolean skipField(int index, long end, Kind kind) throws IOException {
        long length = varint();
        if (length < (kind == Kind.HEADER_NAME ? 0 : NULL_LENGTH) || length > end - read())
            throw new IOException("record %d has a field of %d bytes, but only %d remain".formatted(index,
                    length, end - read()));
        long left = observer == null ? length : length - show(observer, kind, length);
        if (left > 0)
            skip(left);
        return length != NULL_LENGTH;
    }

    /** Shows the next field, and returns how many of its bytes that has consumed: none, unless the window ends there. */
    private int show(FieldObserver to, Kind kind, long length) throws IOException {
        int visible = (int) Math.min(length, FieldObserver.VISIBLE_BYTES);
        if (visible <= window.remaining()) {
            to.field(kind, window, window.position(), length);
            return 0;
        }
        ByteBuffer start = ByteBuffer.allocate(visible);
        while (start.hasRemaining())
            start.put(oneByte());
        to.field(kind, start, 0, length);
        return visible;
    }

    long timestampDelta() {
        return timestampDelta;
    }

    long offsetDelta() {
        return offsetDelta;
    }

    boolean hasKey() {
        return hasKey;
    }

    /** Returns the uncompressed size of the records read so far. */
    long bytes() {
        return read();
    }

    /** Returns whether there are no more bytes. Empty blocks of compressed data may only follow the last record. */
    boolean isAtEnd() throws IOException {
        int got = window.remaining();
        while (got == 0)
            got = refill();
        return got < 0;
    }

    private void skip(long bytes) throws IOException {
        long left = bytes;
        while (left > window.remaining()) {
            left -= window.remaining();
            window.position(window.limit());
            fill();
        }
        window.position(window.position() + (int) left);
    }

    private long varint() throws IOException {
        return unzigzag(unsigned(MAX_INT_BITS));
    }

    private static long unzigzag(long value) {
        return (value >>> 1) ^ -(value & 1);
    }

    private long unsigned(int maxBits) throws IOException {
        long value = 0;
        for (int shift = 0; shift < maxBits; shift += 7) {
            byte next = oneByte();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0)
                return value;
        }
        throw new IOException("a varint is too long");
    }

    private byte oneByte() throws IOException {
        if (!window.hasRemaining())
            fill();
        return window.get();
    }

    private long read() {
        return bytesBeforeWindow + window.position();
    }

    private void fill() throws IOException {
        if (refill() <= 0)
            throw new EOFException("the records are truncated");
    }

    /** Reads the next bytes into the window, which must be empty; returns their number, or -1 at the end. */
    private int refill() throws IOException {
        if (in == null)
            return -1;
        bytesBeforeWindow = read();
        window.clear().limit(0);
        int got = in.read(window.array(), window.arrayOffset(), window.capacity());
        if (got <= 0)
            return got;
        if (bytesBeforeWindow + got > maxBytes)
            throw new TooLarge("the records decompress to more than " + maxBytes + " bytes");
        window.limit(got);
        return got;
    }
}

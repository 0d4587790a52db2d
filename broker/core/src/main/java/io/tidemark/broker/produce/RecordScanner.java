package io.tidemark.broker.produce;

import io.tidemark.broker.produce.FieldObserver.Kind;
import io.tidemark.common.wire.ScheduleHeaders;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a batch one after the other without keeping their content: a record that declares gigabytes
 * costs no memory, and the number of bytes read is bounded. Each record is parsed up to its last header, since a
 * consumer cannot skip a record with inconsistent lengths. Not thread-safe.
 *
 * <p>Every produced batch passes through here, so this parser works in place on a buffer and rarely allocates. Code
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

    /** The length of the name of the header that makes a record a schedule. A constant, for the fast path. */
    static final int SCHEDULE_TARGET_BYTES = 22;

    private static final byte[] SCHEDULE_TARGET = ScheduleHeaders.TARGET_TOPIC
            .getBytes(StandardCharsets.UTF_8);
    private static final int MAX_INT_BITS = 35;
    private static final int MAX_LONG_BITS = 70;
    private static final int NULL_LENGTH = -1;

    private final ByteBuffer window;
    private final @Nullable InputStream in;
    private final long maxRecordBytes;
    private final long maxBytes;

    /** The number of bytes read before the start of the window. */
    private long bytesBeforeWindow;

    private long timestampDelta;
    private long offsetDelta;
    private boolean hasKey;
    private boolean isSchedule;
    private @Nullable FieldObserver observer;

    /** Reads uncompressed records, from the buffer's position to its limit. */
    RecordScanner(ByteBuffer records, long maxRecordBytes) {
        this(records, null, maxRecordBytes, Long.MAX_VALUE);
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

    /** Skips the typical records in the window, and returns the index of the next record; see {@link TypicalRecords#skip}. */
    int skipTypical(TypicalRecords typical, int from, int count) {
        return typical.skip(window, from, count);
    }

    /**
     * Reads the next record.
     *
     * @param index its index in the batch, for error messages
     * @throws IOException if there is none, or it is malformed
     */
    void next(int index) throws IOException {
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
        isSchedule = false;
        skipHeaders(index, end);
        if (read() != end)
            throw new IOException("record " + index + " has a length that does not match its fields");
        if (observer != null)
            observer.endRecord();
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
        if (kind == Kind.HEADER_NAME && length == SCHEDULE_TARGET_BYTES) {
            readHeaderName();
            return true;
        }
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
        to.field(kind, copyOfNext(visible), 0, length);
        return visible;
    }

    /** Reads a name that is as long as that of a schedule's target. */
    private void readHeaderName() throws IOException {
        ByteBuffer name = copyOfNext(SCHEDULE_TARGET_BYTES);
        isSchedule |= isScheduleTarget(name, 0);
        if (observer != null)
            observer.field(Kind.HEADER_NAME, name, 0, SCHEDULE_TARGET_BYTES);
    }

    private ByteBuffer copyOfNext(int bytes) throws IOException {
        ByteBuffer copy = ByteBuffer.allocate(bytes);
        while (copy.hasRemaining())
            copy.put(oneByte());
        return copy;
    }

    /** @param at the start of a header's name of {@link #SCHEDULE_TARGET_BYTES} */
    static boolean isScheduleTarget(ByteBuffer bytes, int at) {
        for (int i = 0; i < SCHEDULE_TARGET.length; i++) {
            if (bytes.get(at + i) != SCHEDULE_TARGET[i])
                return false;
        }
        return true;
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

    /** Returns whether the record names the target of a schedule. */
    boolean isSchedule() {
        return isSchedule;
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

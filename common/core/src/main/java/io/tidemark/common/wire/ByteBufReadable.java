package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.tidemark.common.wire.MalformedFrame.Reason;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * Reads a frame for the generated messages, and counts what decoding it costs. Records and byte buffers are views of
 * the frame's memory where that is one piece; of a composite buffer whose field spans two components they are copies.
 * Every read that fails throws {@link MalformedFrame}. Owned by one thread.
 *
 * <p>How array lengths are detected: generated code reads a length ({@link #readInt}, or {@link #readUnsignedVarint}
 * for one more than the length) and compares it with {@link #remaining} before it allocates anything; it calls
 * {@link #remaining} for nothing else but the number of tagged fields. So {@link #remaining} treats the number that was
 * just read as a length, and charges it. A test checks that for every array of every message version.
 */
final class ByteBufReadable implements Readable {
    private static final int NO_LENGTH = -1;
    /** The cube of 128 array elements: below this, colliding keys cost no more than some milliseconds. */
    private static final double MAX_CUBES = 128.0 * 128.0 * 128.0;
    private static final int MAX_VARINT_SHIFT = 28;
    private static final int MAX_VARLONG_SHIFT = 63;

    private final WireLimits limits;
    private ByteBuf buf;

    /** The position in {@code buf}, whose own indexes do not change. */
    private int index;
    private boolean watchingArrays;
    private int markedIndex;
    private int markedTaggedFields;
    private long markedValues;
    private int pendingLength = NO_LENGTH;
    private int taggedFields;
    private long values;
    private boolean hasViews;
    private double cubes;

    /** Reads {@code buf} from its reader index on. */
    ByteBufReadable(ByteBuf buf, WireLimits limits) {
        this.buf = buf;
        this.limits = limits;
        index = buf.readerIndex();
    }

    /** Continues as a new reader of another frame. */
    ByteBufReadable restart(ByteBuf frame) {
        buf = frame;
        index = frame.readerIndex();
        watchingArrays = false;
        pendingLength = NO_LENGTH;
        taggedFields = 0;
        values = 0;
        hasViews = false;
        return this;
    }

    WireLimits limits() {
        return limits;
    }

    /**
     * Marks this position for {@link #resetAndTrustArrays}. From here on, arrays so large that colliding keys would
     * matter are refused with TOO_MANY_PROBES.
     */
    void markAndWatchArrays() {
        watchingArrays = true;
        cubes = 0;
        markedIndex = index;
        markedTaggedFields = taggedFields;
        markedValues = values;
    }

    /** Returns to the mark and the counts of that time; only the limits bound arrays from now on. */
    void resetAndTrustArrays() {
        watchingArrays = false;
        index = markedIndex;
        taggedFields = markedTaggedFields;
        values = markedValues;
    }

    /** The number of values that were read so far. */
    long values() {
        return values;
    }

    @Override
    public byte readByte() {
        return buf.getByte(advance(Byte.BYTES));
    }

    @Override
    public short readShort() {
        return buf.getShort(advance(Short.BYTES));
    }

    @Override
    public int readInt() {
        int value = buf.getInt(advance(Integer.BYTES));
        pendingLength = value;
        return value;
    }

    @Override
    public long readLong() {
        return buf.getLong(advance(Long.BYTES));
    }

    /** Skips {@code length} bytes. */
    void skip(int length) {
        requireLength(length);
        advance(length);
    }

    @Override
    public double readDouble() {
        return buf.getDouble(advance(Double.BYTES));
    }

    @Override
    public byte[] readArray(int length) {
        requireLength(length);
        chargeCopy(length);
        byte[] bytes = new byte[length];
        buf.getBytes(advance(length), bytes);
        return bytes;
    }

    @Override
    public ByteBuffer readByteBuffer(int length) {
        requireLength(length);
        chargeValues(1);
        hasViews = true;
        ByteBuffer view = buf.nioBuffer(advance(length), length);
        // At position 0 and with its limit at the capacity, as in kafka-clients.
        return view.position() == 0 && view.capacity() == length ? view : view.slice();
    }

    @Override
    public String readString(int length) {
        requireLength(length);
        if (length > limits.maxStringBytes()) {
            throw new MalformedFrame(Reason.STRING_TOO_LONG,
                    "a string of " + length + " bytes, at most " + limits.maxStringBytes() + " are allowed");
        }
        if (length == 0) {
            return "";
        }
        chargeCopy(length);
        String text = buf.toString(advance(length), length, StandardCharsets.UTF_8);
        // A byte that is not UTF-8 becomes three when the text is written again, to a response or to the controller.
        if (length > Short.MAX_VALUE / 3 && ByteBufUtil.utf8Bytes(text) > Short.MAX_VALUE) {
            throw new MalformedFrame(Reason.STRING_TOO_LONG,
                    "a string of " + length + " bytes that are not UTF-8");
        }
        return text;
    }

    /** As {@link #readString(int)}, but returns {@code likely} instead of an equal copy of it. */
    String readString(int length, String likely) {
        requireLength(length);
        boolean isEqual = length == likely.length();
        // A byte above ASCII is negative, so it equals no char.
        for (int i = 0; isEqual && i < length; i++)
            isEqual = buf.getByte(index + i) == likely.charAt(i);
        if (!isEqual)
            return readString(length);
        advance(length);
        return likely;
    }

    /** As {@link #readUuid()}, but returns {@code likely} instead of an equal copy of it. */
    Uuid readUuid(Uuid likely) {
        long high = readLong();
        long low = readLong();
        boolean isEqual = high == likely.getMostSignificantBits() && low == likely.getLeastSignificantBits();
        return isEqual ? likely : new Uuid(high, low);
    }

    /** Reads the length of a compact array that must not be null, and charges it. */
    int readCompactLength() {
        int length = readUnsignedVarint() - 1;
        requireLength(length);
        remaining();
        return length;
    }

    /** Reads the number of a struct's tagged fields, and returns whether there are none. */
    boolean readNoTags() {
        return readUnsignedVarint() == 0;
    }

    @Override
    public List<RawTaggedField> readUnknownTaggedField(@Nullable List<RawTaggedField> fields, int tag,
            int size) {
        if (++taggedFields > limits.maxTaggedFields()) {
            throw new MalformedFrame(Reason.TOO_MANY_TAGGED_FIELDS,
                    "more than " + limits.maxTaggedFields() + " unknown tagged fields");
        }
        // KIP-482 requires this order. kafka-clients checks it only when it writes the message again.
        if (fields != null && !fields.isEmpty() && tag <= fields.getLast().tag()) {
            throw new MalformedFrame(Reason.CONTENT, "tag " + tag + " after tag " + fields.getLast().tag());
        }
        return Readable.super.readUnknownTaggedField(fields, tag, size);
    }

    /** Reads the content of a tagged field, and returns true, if it is that of {@code likely}. */
    boolean readIfEqual(int tag, int size, RawTaggedField likely) {
        requireLength(size);
        boolean isEqual = tag == likely.tag() && size == likely.size();
        for (int i = 0; isEqual && i < size; i++)
            isEqual = buf.getByte(index + i) == likely.data()[i];
        if (isEqual)
            advance(size);
        return isEqual;
    }

    @Override
    public int readUnsignedVarint() {
        int value = 0;
        for (int shift = 0; shift <= MAX_VARINT_SHIFT; shift += 7) {
            byte next = readByte();
            value |= (next & 0x7f) << shift;
            if (next >= 0) {
                return checkedVarint(value, shift, next);
            }
        }
        throw new MalformedFrame(Reason.LENGTH, "a varint of more than five bytes");
    }

    /** All unsigned varints of the messages are lengths, counts, or tags, so none is above 2^31 - 1. */
    private int checkedVarint(int value, int shift, byte last) {
        if (shift == MAX_VARINT_SHIFT && last > 0x07) {
            throw new MalformedFrame(Reason.LENGTH, "a length above 2^31 - 1");
        }
        pendingLength = value - 1;
        return value;
    }

    @Override
    public int readVarint() {
        long value = readVarlong();
        if (value != (int) value) {
            throw new MalformedFrame(Reason.LENGTH, "a varint above 32 bits");
        }
        return (int) value;
    }

    @Override
    public long readVarlong() {
        long value = 0;
        for (int shift = 0; shift <= MAX_VARLONG_SHIFT; shift += 7) {
            byte next = readByte();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw new MalformedFrame(Reason.LENGTH, "a varlong of more than ten bytes");
    }

    /** The bytes that are left; charges the array whose length was read just before. */
    @Override
    public int remaining() {
        if (pendingLength != NO_LENGTH) {
            int length = pendingLength;
            pendingLength = NO_LENGTH;
            chargeArray(length);
        }
        return bytesLeft();
    }

    int bytesLeft() {
        return buf.writerIndex() - index;
    }

    /** A reader of the remaining bytes, with what is left of the limits. */
    @Override
    public Readable slice() {
        hasViews = true;
        return duplicate();
    }

    /** An independent reader at the same position, with the same counts. */
    ByteBufReadable duplicate() {
        ByteBufReadable duplicate = new ByteBufReadable(buf, limits);
        duplicate.seekTo(this);
        return duplicate;
    }

    /** Moves this reader, a duplicate of {@code other}, to the position and the counts of {@code other}. */
    void seekTo(ByteBufReadable other) {
        index = other.index;
        watchingArrays = other.watchingArrays;
        taggedFields = other.taggedFields;
        values = other.values;
        cubes = other.cubes;
    }

    private void chargeArray(int length) {
        require(length);
        if (length > limits.maxArrayElements()) {
            throw new MalformedFrame(Reason.ARRAY_TOO_LONG,
                    "an array of " + length + ", at most " + limits.maxArrayElements() + " are allowed");
        }
        chargeValues(length + 1L);
        if (watchingArrays) {
            cubes += (double) length * length * length;
            if (cubes > MAX_CUBES) {
                throw new MalformedFrame(Reason.TOO_MANY_PROBES, "arrays that are large if keys collide");
            }
        }
    }

    private void chargeCopy(int bytes) {
        chargeValues(1L + bytes / WireLimits.RETAINED_BYTES_PER_VALUE);
    }

    private void chargeValues(long count) {
        values += count;
        if (values > limits.maxValues()) {
            throw new MalformedFrame(Reason.TOO_MANY_VALUES,
                    "more than " + limits.maxValues() + " values in a frame");
        }
    }

    private void requireLength(int length) {
        if (length < 0) {
            throw new MalformedFrame(Reason.LENGTH, "a length of " + length);
        }
        require(length);
    }

    /** Moves past bytes that must be there, and returns the index of the first. */
    private int advance(int bytes) {
        require(bytes);
        index += bytes;
        return index - bytes;
    }

    private void require(int bytes) {
        if (bytes > bytesLeft()) {
            throw new MalformedFrame(Reason.TRUNCATED,
                    "needs " + bytes + " bytes more, " + bytesLeft() + " are there");
        }
    }

    /** Returns whether anything that was read shares its memory with the buffer. */
    boolean hasViews() {
        return hasViews;
    }
}

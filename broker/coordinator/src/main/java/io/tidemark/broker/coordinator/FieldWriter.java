package io.tidemark.broker.coordinator;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Writes fields in the encoding of Kafka's messages. Used once, by one thread. */
public final class FieldWriter {
    private static final int INITIAL_BYTES = 96;

    private final ByteBuf bytes = Unpooled.buffer(INITIAL_BYTES);

    public FieldWriter int8(int value) {
        bytes.writeByte(value);
        return this;
    }

    public FieldWriter int16(int value) {
        bytes.writeShort(value);
        return this;
    }

    public FieldWriter int32(int value) {
        bytes.writeInt(value);
        return this;
    }

    public FieldWriter int64(long value) {
        bytes.writeLong(value);
        return this;
    }

    public FieldWriter uuid(Uuid value) {
        return int64(value.getMostSignificantBits()).int64(value.getLeastSignificantBits());
    }

    /** Whether a string is short enough for {@link #string}. */
    public static boolean fits(String value) {
        // A character takes at most three bytes.
        return value.length() <= Short.MAX_VALUE / 3
                || value.getBytes(StandardCharsets.UTF_8).length <= Short.MAX_VALUE;
    }

    /** Writes the length in 16 bits, then the string; length -1 is null. */
    public FieldWriter string(@Nullable String value) {
        if (value == null)
            return int16(-1);
        byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
        if (encoded.length > Short.MAX_VALUE)
            throw new IllegalArgumentException("A string of " + encoded.length + " bytes is too long.");
        int16(encoded.length);
        bytes.writeBytes(encoded);
        return this;
    }

    /** Writes the length plus one as a varint, then the string. */
    public FieldWriter compactString(String value) {
        byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
        varint(encoded.length + 1);
        bytes.writeBytes(encoded);
        return this;
    }

    /** As {@link #compactString}; length 0 is null. */
    public FieldWriter nullableCompactString(@Nullable String value) {
        return value == null ? varint(0) : compactString(value);
    }

    /** Writes the length plus one as a varint, then the bytes. */
    public FieldWriter compactBytes(ByteBuffer value) {
        varint(value.remaining() + 1);
        bytes.writeBytes(value.duplicate());
        return this;
    }

    /** Writes a tagged field; the number of such fields must be written before the first one. */
    public FieldWriter tagged(int tag, ByteBuffer value) {
        varint(tag).varint(value.remaining());
        bytes.writeBytes(value.duplicate());
        return this;
    }

    /** Writes the tagged fields of a structure whose only one is a number with tag 0, which is left out if it is 0. */
    public FieldWriter taggedInt64(long value) {
        return value == 0 ? varint(0) : varint(1).varint(0).varint(Long.BYTES).int64(value);
    }

    /** Writes the length in 32 bits, then the bytes. */
    public FieldWriter bytes(ByteString value) {
        int32(value.size());
        bytes.writeBytes(value.asReadOnlyByteBuffer());
        return this;
    }

    /**
     * Writes an unsigned varint: seven bits in a byte, the lowest first; the highest bit is set if more bytes follow.
     */
    public FieldWriter varint(int value) {
        int rest = value;
        for (; rest > 0x7f; rest >>>= 7)
            bytes.writeByte((rest & 0x7f) | 0x80);
        bytes.writeByte(rest);
        return this;
    }

    public ByteBuffer written() {
        return bytes.nioBuffer();
    }

    /** Writes the number of elements plus one as a varint, then the elements. */
    public <T> FieldWriter compactArray(Collection<T> elements, Consumer<T> element) {
        varint(elements.size() + 1);
        elements.forEach(element);
        return this;
    }

    public FieldWriter compactStrings(List<String> values) {
        return compactArray(values, this::compactString);
    }

    public FieldWriter compactInt32s(List<Integer> values) {
        return compactArray(values, this::int32);
    }
}

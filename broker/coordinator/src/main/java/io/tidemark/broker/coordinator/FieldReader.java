package io.tidemark.broker.coordinator;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/** Reads what {@link FieldWriter} writes; throws if a length or the end of the bytes is wrong. Not thread-safe. */
public final class FieldReader {
    private final Readable bytes;

    public FieldReader(ByteBuffer bytes) {
        this.bytes = new ByteBufferAccessor(bytes.duplicate());
    }

    public byte int8() {
        return bytes.readByte();
    }

    public short int16() {
        return bytes.readShort();
    }

    public int int32() {
        return bytes.readInt();
    }

    public long int64() {
        return bytes.readLong();
    }

    public Uuid uuid() {
        return bytes.readUuid();
    }

    public int varint() {
        return bytes.readUnsignedVarint();
    }

    public String string() {
        return Objects.requireNonNull(nullableString(), "a required string is null");
    }

    @Nullable
    public String nullableString() {
        short length = int16();
        return length == -1 ? null : bytes.readString(checked(length));
    }

    public String compactString() {
        return bytes.readString(checked(varint() - 1));
    }

    @Nullable
    public String nullableCompactString() {
        int length = varint() - 1;
        return length == -1 ? null : bytes.readString(checked(length));
    }

    public ByteString byteString() {
        return ByteString.copyFrom(bytes.readArray(checked(int32())));
    }

    public ByteString compactByteString() {
        return ByteString.copyFrom(bytes.readArray(checked(varint() - 1)));
    }

    /** As {@link #count}; 0 for a null array. */
    public int nullableCount() {
        int count = int32();
        return count == -1 ? 0 : checked(count);
    }

    public int nullableCompactCount() {
        int count = varint() - 1;
        return count == -1 ? 0 : checked(count);
    }

    /** The number of elements of an array. */
    public int count() {
        return checked(int32());
    }

    public int compactCount() {
        return checked(varint() - 1);
    }

    /** Skips tagged fields, which later versions may add. */
    public void skipTaggedFields() {
        for (int left = varint(); left > 0; left--) {
            varint();
            skip(varint());
        }
    }

    /** Reads tagged fields, and returns the number with tag 0; 0 if there is none. */
    public long taggedInt64() {
        return tagged(0, this::int64, 0L);
    }

    /** Reads tagged fields, and returns the value of the one with this tag; skips the others. */
    public <T extends @Nullable Object> T tagged(int wanted, Supplier<T> field, T ifAbsent) {
        T value = ifAbsent;
        for (int left = varint(); left > 0; left--) {
            int tag = varint();
            int size = varint();
            if (tag == wanted)
                value = field.get();
            else
                skip(size);
        }
        return value;
    }

    /** Reads tagged fields, and returns those that have the size of an int32 by their tags. */
    public Map<Integer, Integer> taggedInt32s() {
        Map<Integer, Integer> values = new HashMap<>();
        for (int left = varint(); left > 0; left--) {
            int tag = varint();
            int size = varint();
            if (size == Integer.BYTES)
                values.put(tag, int32());
            else
                skip(size);
        }
        return values;
    }

    public <T> List<T> compactArray(Supplier<T> element) {
        int count = compactCount();
        List<T> elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++)
            elements.add(element.get());
        return elements;
    }

    /** Reads an array of structures, and skips the tagged fields after each. */
    public <T> List<T> structures(Supplier<T> structure) {
        return compactArray(() -> {
            T read = structure.get();
            skipTaggedFields();
            return read;
        });
    }

    public void skip(int size) {
        bytes.readArray(checked(size));
    }

    private int checked(int length) {
        if (length < 0 || length > bytes.remaining())
            throw new IllegalArgumentException(
                    "The length %d exceeds the remaining %d bytes.".formatted(length, bytes.remaining()));
        return length;
    }

    /** Reads tagged fields without interpreting them. */
    public List<RawTaggedField> rawTagged() {
        List<RawTaggedField> fields = new ArrayList<>(0);
        for (int left = varint(); left > 0; left--)
            fields.add(new RawTaggedField(varint(), bytes.readArray(checked(varint()))));
        return fields;
    }
}

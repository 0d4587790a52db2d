package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The signed, big-endian integers of Kafka's serializers. */
public enum IntegerFormat {
    INT32(Integer.BYTES), INT64(Long.BYTES);

    private final int size;

    IntegerFormat(int size) {
        this.size = size;
    }

    /** Returns the bytes of a decimal number. */
    public byte[] parse(String text) throws CommandException {
        try {
            return switch (this) {
                case INT32 -> ByteBuffer.allocate(size).putInt(Integer.parseInt(text.strip())).array();
                case INT64 -> ByteBuffer.allocate(size).putLong(Long.parseLong(text.strip())).array();
            };
        } catch (NumberFormatException e) {
            throw new CommandException("'%s' is not a %d-bit integer; correct it, or choose another format"
                    .formatted(text, size * Byte.SIZE), e);
        }
    }

    /** Returns the decimal digits of an integer, and data of another size as it is. */
    public byte @Nullable [] toDigits(byte @Nullable [] data) {
        return data == null || data.length != size ? data
                : new BigInteger(data).toString().getBytes(StandardCharsets.UTF_8);
    }
}

package io.tidemark.testing.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.utils.Utils;

/** Divides an input into choices of one byte, texts that end with a zero byte, and the rest. Any bytes are readable. */
public final class FuzzInput {
    private final byte[] bytes;
    private int position;

    public FuzzInput(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Builds an input from the indexes of choices, texts, and bytes. */
    public static byte[] of(Object... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Object part : parts) {
            switch (part) {
                case Integer index -> out.write(index);
                case String text -> out.writeBytes((text + '\0').getBytes(UTF_8));
                case ByteBuffer buffer -> out.writeBytes(Utils.toArray(buffer));
                default -> out.writeBytes((byte[]) part);
            }
        }
        return out.toByteArray();
    }

    public int index(int bound) {
        return position == bytes.length ? 0 : Byte.toUnsignedInt(bytes[position++]) % bound;
    }

    public boolean flag() {
        return index(2) == 1;
    }

    public <T> T choice(List<T> options) {
        return options.get(index(options.size()));
    }

    public String text() {
        int start = position;
        int end = start;
        while (end < bytes.length && bytes[end] != 0)
            end++;
        position = Math.min(end + 1, bytes.length);
        return new String(bytes, start, end - start, UTF_8);
    }

    /** Returns so many bytes, of which those beyond the end are zeros. */
    public byte[] bytes(int count) {
        byte[] taken = Arrays.copyOfRange(bytes, position, position + count);
        position = Math.min(position + count, bytes.length);
        return taken;
    }

    public byte[] rest() {
        return Arrays.copyOfRange(bytes, position, bytes.length);
    }
}

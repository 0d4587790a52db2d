package io.tidemark.common.metrics;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Text in UTF-8 that grows. It takes numbers and texts without intermediate strings. Used by one thread. */
final class TextBuffer {
    private static final int FIRST_BYTES = 64;

    /** Memory of which less than one in so many bytes is in use is not kept. */
    static final int MAX_UNUSED = 8;

    /** The most bytes of a number's text. */
    private static final int NUMBER_BYTES = 26;

    private static final int LAST_ASCII = 127;
    private static final int RADIX = 10;

    /** Below this, a double that is a whole number can be written as one. */
    private static final double MAX_EXACT = 1L << 53;

    /** Numbers with up to three decimals are written from whole thousandths; most others are rare. */
    private static final int THOUSAND = 1_000;
    private static final double MAX_THOUSANDTHS = 1e15;

    private byte[] bytes = new byte[FIRST_BYTES];
    private int size;

    /** Returns the bytes, of which the first {@link #size} are the text. They are valid until the next change. */
    byte[] bytes() {
        return bytes;
    }

    int size() {
        return size;
    }

    /** Removes the text, but keeps its memory if a good part of it was in use. */
    void clear() {
        if (size < bytes.length / MAX_UNUSED)
            bytes = new byte[FIRST_BYTES];
        size = 0;
    }

    /** Makes room for more bytes, which the caller then writes and adds to the size. */
    private void reserve(int more) {
        if (bytes.length - size < more)
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
    }

    TextBuffer append(char ascii) {
        reserve(1);
        bytes[size++] = (byte) ascii;
        return this;
    }

    TextBuffer append(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        return append(encoded, 0, encoded.length);
    }

    /** Appends a part of an array, which may be {@link #bytes}. */
    TextBuffer append(byte[] source, int from, int to) {
        reserve(to - from);
        System.arraycopy(source, from, bytes, size, to - from);
        size += to - from;
        return this;
    }

    /** Appends the name or the value of a label. */
    TextBuffer appendEscaped(String text) {
        int length = text.length();
        reserve(length);
        for (int i = 0; i < length; i++) {
            char next = text.charAt(i);
            if (next > LAST_ASCII || next == '"' || next == '\\' || next == '\n')
                return append(
                        text.substring(i).replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n"));
            bytes[size++] = (byte) next;
        }
        return this;
    }

    /** Appends a space, a number as Prometheus reads it, and a line feed. */
    void appendEndOfLine(double value) {
        reserve(NUMBER_BYTES + 2);
        bytes[size++] = ' ';
        double thousandths = value * THOUSAND;
        if (value == Math.rint(value) && Math.abs(value) < MAX_EXACT)
            appendWhole((long) value);
        else if (Math.abs(thousandths) < MAX_THOUSANDTHS && Math.rint(thousandths) / THOUSAND == value)
            appendThousandths((long) Math.rint(thousandths));
        else if (Double.isInfinite(value))
            append(value > 0 ? "+Inf" : "-Inf");
        else
            append(Double.toString(value));
        append('\n');
    }

    /** As {@link #appendEndOfLine(double)}; exact up to 2<sup>53</sup>. */
    void appendEndOfLine(long value) {
        if (Math.abs((double) value) >= MAX_EXACT) {
            appendEndOfLine((double) value);
            return;
        }
        reserve(NUMBER_BYTES + 2);
        bytes[size++] = ' ';
        appendWhole(value);
        bytes[size++] = '\n';
    }

    private void appendWhole(long value) {
        if (value >= 0 && value < RADIX) {
            bytes[size++] = (byte) ('0' + value);
            return;
        }
        if (value < 0)
            bytes[size++] = '-';
        long rest = Math.abs(value);
        int end = size + digits(rest);
        size = end;
        do {
            bytes[--end] = (byte) ('0' + rest % RADIX);
            rest /= RADIX;
        } while (rest > 0);
    }

    private static int digits(long value) {
        int count = 1;
        for (long rest = value; rest >= RADIX; rest /= RADIX)
            count++;
        return count;
    }

    /** Appends a number that is not whole. */
    private void appendThousandths(long value) {
        if (value < 0)
            bytes[size++] = '-';
        long all = Math.abs(value);
        appendWhole(all / THOUSAND);
        bytes[size++] = '.';
        int rest = (int) (all % THOUSAND);
        for (int unit = THOUSAND / RADIX; rest > 0; unit /= RADIX) {
            bytes[size++] = (byte) ('0' + rest / unit);
            rest %= unit;
        }
    }
}

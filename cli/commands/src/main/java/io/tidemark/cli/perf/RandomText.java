package io.tidemark.cli.perf;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Values of random letters and digits, which codecs reduce to three quarters at best. The same seed gives the same
 * values. A value repeats text only after {@link #TEXT_BYTES}, which is more than a batch holds. Owned by one thread.
 */
final class RandomText {
    static final int TEXT_BYTES = 2 << 20;

    private static final byte[] CHARACTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
            .getBytes(StandardCharsets.US_ASCII);
    private static final int BITS_PER_CHARACTER = 6;

    private final byte[] text;
    private int next;

    /** Creates the text that values of up to {@code maxValueBytes} are cut from. */
    RandomText(long seed, int maxValueBytes) {
        text = new byte[Math.max(TEXT_BYTES, maxValueBytes)];
        long state = seed;
        for (int at = 0; at < text.length;) {
            state += 0x9E3779B97F4A7C15L;
            long bits = mix(state);
            for (int used = 0; used + BITS_PER_CHARACTER <= Long.SIZE
                    && at < text.length; used += BITS_PER_CHARACTER)
                text[at++] = CHARACTERS[(int) (bits >>> used) & (CHARACTERS.length - 1)];
        }
    }

    /** The output function of the SplitMix64 generator. */
    private static long mix(long state) {
        long mixed = (state ^ (state >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    /** Returns a new array with the next part of the text. */
    byte[] next(int bytes) {
        if (next > text.length - bytes)
            next = 0;
        byte[] value = Arrays.copyOfRange(text, next, next + bytes);
        next += bytes;
        return value;
    }
}

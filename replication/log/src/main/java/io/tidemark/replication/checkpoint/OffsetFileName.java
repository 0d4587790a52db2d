package io.tidemark.replication.checkpoint;

/** The names of a log's files: an offset in 20 decimal digits, so that they sort by offset, and a suffix. */
public final class OffsetFileName {
    /** The result for a name of another form. */
    public static final long NONE = -1;

    private static final int DIGITS = 20;

    private OffsetFileName() {}

    public static String of(long offset, String suffix) {
        if (offset < 0)
            throw new IllegalArgumentException("offset " + offset + " in a file name");
        String digits = Long.toString(offset);
        return "0".repeat(DIGITS - digits.length()) + digits + suffix;
    }

    /** Returns the offset in a name that ends with {@code suffix}; {@link #NONE} for a name of another form. */
    public static long offsetIn(String name, String suffix) {
        if (name.length() != DIGITS + suffix.length() || !name.endsWith(suffix))
            return NONE;
        long offset = 0;
        for (int i = 0; i < DIGITS; i++) {
            int digit = name.charAt(i) - '0';
            if (digit < 0 || digit > 9 || offset > (Long.MAX_VALUE - digit) / 10)
                return NONE;
            offset = 10 * offset + digit;
        }
        return offset;
    }
}

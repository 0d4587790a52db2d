package io.tidemark.broker.group.budget;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that strings take. Pure functions. */
public final class TextSize {
    /** The string, the header of its array, and the average padding. */
    private static final int OVERHEAD_BYTES = 44;
    private static final char LAST_OF_ONE_BYTE = 0xFF;

    private TextSize() {}

    /** Returns 0 for null and for the empty string, which is usually a shared constant. */
    public static long of(@Nullable String text) {
        if (text == null || text.isEmpty())
            return 0;
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > LAST_OF_ONE_BYTE)
                return OVERHEAD_BYTES + 2L * text.length();
        }
        return (long) OVERHEAD_BYTES + text.length();
    }

    /** Includes the references to the strings. */
    public static long ofAll(Collection<String> texts) {
        long bytes = 0;
        for (String each : texts)
            bytes += Integer.BYTES + of(each);
        return bytes;
    }
}

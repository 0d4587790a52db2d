package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.HistoryClient;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the records of one client, and converts the numbers to the values of records and back. A value is the number
 * in decimal digits, followed by a space and letters that fill it up to a length. Owned by one thread.
 */
final class RecordNumbers {
    /** The number that stands in the history for a value that no client of a run can have written. */
    static final long FOREIGN = -1;

    private static final int MAX_DIGITS = 19;

    private long next;

    RecordNumbers(int client) {
        next = (long) client << HistoryClient.VALUE_BITS;
    }

    long next() {
        return next++;
    }

    /** Returns the value of a record with at least {@code length} bytes. */
    static byte[] toBytes(long number, int length) {
        String digits = Long.toString(number);
        String filler = digits.length() < length ? " " + "x".repeat(length - digits.length() - 1) : "";
        return (digits + filler).getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the number in the value of a record, or {@link #FOREIGN} if a bit of it is not as it was written. */
    static long fromBytes(byte @Nullable [] value) {
        if (value == null)
            return FOREIGN;
        int digits = 0;
        while (digits < value.length && value[digits] >= '0' && value[digits] <= '9')
            digits++;
        if (digits == 0 || digits > MAX_DIGITS || !isFiller(value, digits))
            return FOREIGN;
        try {
            return Long.parseLong(new String(value, 0, digits, StandardCharsets.US_ASCII));
        } catch (NumberFormatException tooLarge) {
            return FOREIGN;
        }
    }

    private static boolean isFiller(byte[] value, int from) {
        for (int i = from; i < value.length; i++) {
            if (value[i] != (i == from ? ' ' : 'x'))
                return false;
        }
        return true;
    }
}

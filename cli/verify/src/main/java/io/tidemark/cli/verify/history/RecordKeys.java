package io.tidemark.cli.verify.history;

import java.nio.charset.StandardCharsets;

/**
 * The keys of the records in a topic that {@link OperationKind#USE_KEYS} names. A record's number determines its key, so
 * the history does not store keys.
 */
public final class RecordKeys {
    /** The number of keys. Each partition gets all of them, so a record stays the newest of its key for many seconds. */
    public static final int COUNT = 256;

    private RecordKeys() {}

    /** Returns the key of a record, from 0 to below {@link #COUNT}. */
    public static int of(long number) {
        return Math.floorMod(number, COUNT);
    }

    /** Returns the key of a record as it is sent. */
    public static byte[] toBytes(long number) {
        return Integer.toString(of(number)).getBytes(StandardCharsets.US_ASCII);
    }
}

package io.tidemark.testing.faults.schedules;

import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A kind of client that writes schedules. Several threads call it at once. */
interface ScheduleSender extends AutoCloseable {
    enum WriteOutcome {
        ACKNOWLEDGED,
        /** The record is not stored, and never will be. */
        REFUSED,
        /** The record may be stored at any later time, or never. */
        UNKNOWN
    }

    /** The first part of the ids that it gets. */
    String name();

    /** How many threads should use it. */
    int threads();

    /** Writes one record. */
    WriteOutcome send(String topic, String key, @Nullable String value, Map<String, String> headers)
            throws IOException, InterruptedException;

    @Override
    default void close() {}
}

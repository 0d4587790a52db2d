package io.tidemark.testing.faults.schedules;

import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A kind of client that writes schedules. Several threads call it at once. */
interface ScheduleSender extends AutoCloseable {
    /** The first part of the ids that it gets. */
    String name();

    /** How many threads should use it. */
    int threads();

    /**
     * Writes one record, and stores it at most once: a copy that follows the delivery would be another schedule.
     *
     * @return whether it was acknowledged; otherwise it may be stored at any later time, or never
     */
    boolean send(String topic, String key, @Nullable String value, Map<String, String> headers)
            throws IOException, InterruptedException;

    @Override
    default void close() {}
}

package io.tidemark.testing.faults.schedules;

import io.tidemark.common.wire.ScheduleHeaders;
import java.math.BigDecimal;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A write to the topic of the schedules.
 *
 * @param version counts the changes of the id from 0; it is the value of the record
 * @param dueMs empty for a cancellation
 */
record ScheduleChange(String id, int version, OptionalLong dueMs) {
    boolean isCancellation() {
        return dueMs.isEmpty();
    }

    /** Returns the headers of its record. */
    Map<String, String> headers(String target) {
        return isCancellation() ? Map.of()
                : Map.of(ScheduleHeaders.EPOCH, BigDecimal.valueOf(dueMs.getAsLong(), 3).toPlainString(),
                        ScheduleHeaders.TARGET_TOPIC, target);
    }

    /** Returns the value of its record; null for a tombstone. */
    @Nullable
    String value() {
        return isCancellation() ? null : Integer.toString(version);
    }
}

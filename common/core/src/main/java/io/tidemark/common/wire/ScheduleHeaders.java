package io.tidemark.common.wire;

/** The names of the record headers of schedules. All values but keys are text. */
public final class ScheduleHeaders {
    /** All names with this prefix are reserved. */
    public static final String PREFIX = "scheduler-";

    /** When the record is due, in seconds since 1970, with up to three decimal places. */
    public static final String EPOCH = "scheduler-epoch";
    /** How long after its arrival the record is due, in milliseconds. The leader stores {@link #EPOCH} instead. */
    public static final String DELAY_MS = "scheduler-delay-ms";
    public static final String TARGET_TOPIC = "scheduler-target-topic";
    public static final String TARGET_PARTITION = "scheduler-target-partition";
    /** The key at the target, instead of that of the schedule. A header without a value stands for no key. */
    public static final String TARGET_KEY = "scheduler-target-key";

    /** On a delivered record, as are the next three: the key of its schedule. */
    public static final String KEY = "scheduler-key";
    public static final String TOPIC = "scheduler-topic";
    public static final String OFFSET = "scheduler-offset";
    /** The timestamp of the schedule, in seconds since 1970. */
    public static final String TIMESTAMP = "scheduler-timestamp";

    private ScheduleHeaders() {}
}

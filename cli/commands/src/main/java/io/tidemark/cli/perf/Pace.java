package io.tidemark.cli.perf;

import java.util.concurrent.TimeUnit;

/**
 * The planned moments of records. At a steady rate they are fixed in advance, so that a record that is sent late,
 * because the records before it blocked, has the delay in its latency. Without a rate each record is due at once.
 *
 * @param nanosPerRecord the time between two records; 0 without a rate
 */
public record Pace(double nanosPerRecord) {
    static final Pace UNLIMITED = new Pace(0);

    public static Pace perSecond(double records) {
        return new Pace(TimeUnit.SECONDS.toNanos(1) / records);
    }

    /** The pace of one of several producers that together keep this pace. */
    Pace share(int producers) {
        return new Pace(nanosPerRecord * producers);
    }

    /**
     * Returns when a record is due, on the clock of the other two moments.
     *
     * @param record its number, from 0
     */
    public long dueNanos(long record, long startNanos, long nowNanos) {
        return nanosPerRecord == 0 ? nowNanos : startNanos + (long) (record * nanosPerRecord);
    }
}

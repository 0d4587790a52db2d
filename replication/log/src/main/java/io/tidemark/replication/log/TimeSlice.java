package io.tidemark.replication.log;

import io.tidemark.common.port.Clock;
import java.util.function.BooleanSupplier;

/** The time for which a long job may keep an I/O thread before it goes to the end of the threads' queue. */
public final class TimeSlice {
    public static final long MS = 50;

    /** For a caller that runs the whole job at once. */
    static final BooleanSupplier ENDLESS = () -> false;

    private TimeSlice() {}

    /** Begins a slice, and returns the test for its end. */
    public static BooleanSupplier begin(Clock clock) {
        long startMs = clock.monotonicMs();
        return () -> clock.monotonicMs() - startMs >= MS;
    }
}

package io.tidemark.common.port;

import java.util.concurrent.TimeUnit;

/** Reads the wall clock and a monotonic clock. Safe on any thread. */
public interface Clock {
    /** Milliseconds since the epoch by the machine's clock, which may jump in either direction. For timestamps. */
    long wallMs();

    /**
     * As {@link #wallMs}, but no later than most nodes of the cluster agree on, where that is known. For deleting what is
     * too old.
     */
    default long agreedMs() {
        return wallMs();
    }

    /** Returns false while {@link #agreedMs} is only the machine's time, since no comparison with other nodes was made. */
    default boolean isAgreed() {
        return true;
    }

    /** Nanoseconds since some fixed moment; never goes back. For measuring how long something took. */
    long monotonicNanos();

    /** As {@link #monotonicNanos}, in milliseconds. */
    default long monotonicMs() {
        return TimeUnit.NANOSECONDS.toMillis(monotonicNanos());
    }
}

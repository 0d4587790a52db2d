package io.tidemark.broker.quota;

import io.tidemark.common.port.Clock;
import io.tidemark.common.quota.UsageMeter;
import io.tidemark.common.quota.UsageMeter.Admission;
import java.util.concurrent.TimeUnit;

/**
 * A limit that applies to a client, with the usage that counts towards it.
 *
 * @param perSecond the limit
 */
record MeteredLimit(double perSecond, UsageMeter meter, Clock clock) {
    /** Returns the monotonic time that meters use, in milliseconds. */
    static long nowMs(Clock clock) {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
    }

    /** Records an amount; returns how long to delay the client, in milliseconds. */
    long charge(long amount) {
        return meter.charge(amount, perSecond, nowMs(clock));
    }

    /** Records an amount unless it exceeds the limit. */
    Admission admit(long amount) {
        return meter.admit(amount, perSecond, nowMs(clock));
    }

    /** Records an amount that causes no delay itself. */
    void add(long amount) {
        meter.add(amount, nowMs(clock));
    }

    /** Notes a delay that the controller has computed. */
    void delayed(long delayMs) {
        meter.delayed(delayMs, perSecond, nowMs(clock));
    }
}

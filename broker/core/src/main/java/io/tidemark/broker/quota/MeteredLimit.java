package io.tidemark.broker.quota;

import io.tidemark.common.port.Clock;
import io.tidemark.common.quota.UsageMeter;
import io.tidemark.common.quota.UsageMeter.Admission;

/**
 * A limit that applies to a client, with the usage that counts towards it.
 *
 * @param perSecond the limit
 */
record MeteredLimit(double perSecond, UsageMeter meter, Clock clock) {
    /** Records an amount; returns how long to delay the client, in milliseconds. */
    long charge(long amount) {
        return meter.charge(amount, perSecond, clock.monotonicMs());
    }

    /** As {@link UsageMeter#admitOnCredit}. */
    Admission admit(long amount) {
        return meter.admitOnCredit(amount, perSecond, clock.monotonicMs());
    }

    /** Records an amount that causes no delay itself. */
    void add(long amount) {
        meter.add(amount, clock.monotonicMs());
    }

    /** Notes a delay that the controller has computed. */
    void delayed(long delayMs) {
        meter.delayed(delayMs, perSecond, clock.monotonicMs());
    }
}

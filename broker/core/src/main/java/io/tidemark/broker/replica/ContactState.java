package io.tidemark.broker.replica;

import io.tidemark.controller.call.LeaseTerms;

/**
 * What the silence of the controllers means for a broker. It passes these states in their order, and the next answered
 * heartbeat takes it back to the first.
 */
enum ContactState {
    /** No controller can have fenced the broker. */
    LEASED,
    /** The lease has ended, but a delay as long as the allowance would explain that. */
    EXPLAINED,
    /** The broker may be cut off, and a controller may soon replace it. */
    IN_DOUBT,
    /** The controllers, if they run, have fenced the broker and elected other leaders. */
    EXPIRED,
    /** Its followers would have learned of that by now, and would fetch from the new leaders. */
    LONG_SILENT;

    /**
     * The time that the cluster may need to elect new leaders after a session has expired. A client that is sent away
     * earlier would find no other leader yet, and return.
     */
    static final int TAKE_OVER_MS = 150;

    /** @param silentMs the time since the last answered heartbeat was sent */
    static ContactState after(long silentMs, LeaseTerms terms, int allowanceMs) {
        if (terms.covers(silentMs))
            return LEASED;
        if (terms.covers(silentMs - allowanceMs))
            return EXPLAINED;
        long replacedMs = replacedAfterMs(terms, allowanceMs);
        if (silentMs <= replacedMs)
            return IN_DOUBT;
        return silentMs <= replacedMs + terms.sessionMs() + TAKE_OVER_MS ? EXPIRED : LONG_SILENT;
    }

    /** Returns the silence after which a broker is {@link #EXPIRED}. */
    static long replacedAfterMs(LeaseTerms terms, int allowanceMs) {
        return (long) terms.sessionMs() + allowanceMs + TAKE_OVER_MS;
    }

    boolean isAtLeast(ContactState other) {
        return compareTo(other) >= 0;
    }
}

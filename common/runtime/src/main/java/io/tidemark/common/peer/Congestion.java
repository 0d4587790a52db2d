package io.tidemark.common.peer;

import io.tidemark.common.port.Clock;

/**
 * How much longer a running node may be silent because packets wait in the network's queues. A queue that fills up will
 * soon drop packets, and TCP doubles its pause after each loss, so a connection can be silent for many times the wait
 * that has been measured. A cut or a dead machine produces no measurement, so on a calm network it is detected quickly.
 * Safe on any thread.
 */
public final class Congestion {
    /** With the default session of 1.5 s this makes 9 s, which is Kafka's. */
    static final int MAX_ALLOWANCE_MS = 7_500;

    /** Linux delays an acknowledgement by 40 ms and a tick, which looks like a wait of that length. */
    static final int DELAYED_ACK_MS = 50;

    /** Three losses in a row cost seven retransmission timeouts, each of which is about two round trips. */
    static final int WAITS_PER_SILENCE = 16;

    static final int HALF_LIFE_MS = 10_000;

    private final DelayAllowance allowance;

    public Congestion(Clock clock) {
        allowance = new DelayAllowance(clock, MAX_ALLOWANCE_MS, HALF_LIFE_MS);
    }

    /** Records by how much a round trip was longer than the shortest one on its path. */
    public void observe(int queuedMs) {
        if (queuedMs > DELAYED_ACK_MS)
            allowance.raiseTo((long) WAITS_PER_SILENCE * (queuedMs - DELAYED_ACK_MS));
    }

    public int allowanceMs() {
        return allowance.allowanceMs();
    }
}

package io.tidemark.common.peer;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.function.IntSupplier;

/**
 * The time that a node adds to every timeout after which it takes a broker for failed. It is 0 on a calm machine and
 * network, and rises with three measurements: late timers, late heartbeats, and queues on the links to other nodes. A
 * failure itself produces none of them. Safe on any thread.
 */
public final class Allowance {
    /** With the default session of 1.5 s this makes 9 s, which is Kafka's. */
    public static final int MAX_MS = Congestion.MAX_ALLOWANCE_MS;
    /** The next heartbeat may be this many times as late as a recent one. */
    private static final int SLOWDOWN = 8;
    /** A heartbeat and its response each pass two machines, which may all be as starved as this one. */
    private static final int WAITS_PER_HEARTBEAT = 4;
    /** The default session has this much to spare. */
    private static final int TOLERATED_MS = 1_000;
    private static final int TIMER_INTERVAL_MS = 200;

    private final Clock clock;
    private final IntSupplier congestionMs;
    private final TimerLag timers = new TimerLag();
    private final DelayAllowance starvation;
    private final DelayAllowance heartbeats;

    /** @param congestionMs as {@link RoundTripTimes#congestionMs} */
    public Allowance(Clock clock, IntSupplier congestionMs) {
        this.clock = clock;
        this.congestionMs = congestionMs;
        starvation = new DelayAllowance(clock, MAX_MS, TimerLag.STARVATION_HALF_LIFE_MS);
        heartbeats = new DelayAllowance(clock, MAX_MS, Congestion.HALF_LIFE_MS);
    }

    /** Measures the timers of a shard that has no partitions, until it stops. */
    public void watchTimers(Shard shard) {
        long dueMs = clock.monotonicMs() + TIMER_INTERVAL_MS;
        shard.schedule(TIMER_INTERVAL_MS, () -> {
            timers.onExpired(clock.monotonicMs() - dueMs);
            starvation.raiseTo(WAITS_PER_HEARTBEAT * timers.starvationMs() - TOLERATED_MS);
            watchTimers(shard);
        });
    }

    /** Records by how much a heartbeat or its response was late. */
    public void onHeartbeat(long lateMs) {
        heartbeats.raiseTo(SLOWDOWN * lateMs - TOLERATED_MS);
    }

    public int ms() {
        return Math.max(congestionMs.getAsInt(),
                Math.max(starvation.allowanceMs(), heartbeats.allowanceMs()));
    }
}

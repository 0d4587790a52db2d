package io.tidemark.controller.raft;

import io.tidemark.common.peer.DelayAllowance;
import io.tidemark.common.peer.TimerLag;
import io.tidemark.common.port.Clock;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * How much longer than configured a node waits for the others, from four measurements: how late its own timers are,
 * for how long leaders were silent although they were alive, how long followers take to answer heartbeats, and how
 * congested the network is. All are about zero on a fast, calm machine. Safe on any thread, except for {@link #onLeaderMessage}.
 */
final class QuorumSlowness {
    /** The maximum extension for pauses of this process, in election timeouts. */
    static final int MAX_LAG_TIMEOUTS = 5;

    /** The maximum of each extension for starvation, silences and round trips, in milliseconds. */
    static final int MAX_ALLOWANCE_MS = 3_000;

    /** A longer silence was an outage instead of a false alarm; in milliseconds beyond the usual one. */
    static final int MAX_FALSE_ALARM_MS = 2_000;

    /** The time in which the extensions for silences and round trips halve, in milliseconds. */
    static final int HALF_LIFE_MS = 10_000;

    private record LeaderMessage(long term, long atMs) {}

    private final Clock clock;
    private final int maxLagMs;
    private final int usualSilenceMs;
    private final TimerLag lag = new TimerLag();
    private final DelayAllowance starvation;
    private final DelayAllowance silences;
    private final DelayAllowance roundTrips;
    private final IntSupplier congestionMs;

    /** The last messages of the leader and of the one that it has replaced; confined to the network's thread. */
    private @Nullable LeaderMessage current;
    private @Nullable LeaderMessage replaced;

    /** @param usualSilenceMs the longest time between two heartbeats of a leader that is on time */
    QuorumSlowness(Clock clock, RaftSettings.Elections elections, int usualSilenceMs,
            IntSupplier congestionMs) {
        this.congestionMs = congestionMs;
        this.clock = clock;
        this.usualSilenceMs = usualSilenceMs;
        maxLagMs = MAX_LAG_TIMEOUTS * elections.timeoutMs();
        starvation = new DelayAllowance(clock, MAX_ALLOWANCE_MS, TimerLag.STARVATION_HALF_LIFE_MS);
        silences = new DelayAllowance(clock, MAX_ALLOWANCE_MS, HALF_LIFE_MS);
        roundTrips = new DelayAllowance(clock, MAX_ALLOWANCE_MS, HALF_LIFE_MS);
    }

    /** Called when a timer has expired, with its delay in milliseconds. */
    void onTimerExpired(long lateMs) {
        lag.onExpired(lateMs);
        starvation.observe(lag.starvationMs());
    }

    /** Called when a follower has answered a heartbeat. */
    void onRoundTrip(long ms) {
        roundTrips.observe(ms);
    }

    /**
     * Measures the silence that a message ends, also that of a leader which was replaced because of it. On the
     * network's thread.
     */
    void onLeaderMessage(long term) {
        LeaderMessage message = new LeaderMessage(term, clock.monotonicMs());
        if (current == null || term > current.term()) {
            replaced = current;
            current = message;
        } else if (term == current.term()) {
            observeSilence(current, message);
            current = message;
        } else if (replaced != null && term == replaced.term()) {
            observeSilence(replaced, message);
            replaced = null;
        }
    }

    /** Called on the network's thread after a pause of this process, which is no silence of the leader. */
    void onOwnPause() {
        current = null;
    }

    private void observeSilence(LeaderMessage before, LeaderMessage after) {
        long excessMs = after.atMs() - before.atMs() - usualSilenceMs;
        if (excessMs <= MAX_FALSE_ALARM_MS)
            silences.observe(excessMs);
    }

    /** The extension of all times: twice this node's timer lag, since the other nodes may lag as much. */
    int lagExtensionMs() {
        return (int) Math.min(2 * lag.lagMs(), maxLagMs);
    }

    /** How long any message may be delayed, because threads wait for a processor or packets for the network. */
    int messageDelayMs() {
        return Math.max(starvation.allowanceMs(), congestionMs.getAsInt());
    }

    /** The extension that the measurements so far give to a thread or a leader that seems to hang. */
    int measuredExtensionMs() {
        return Math.max(lagExtensionMs(), Math.max(messageDelayMs(), silences.allowanceMs()));
    }

    /**
     * The extension of a leader's silence. A JVM that has just started is slow, and the other nodes may have just
     * started as well: until the lag is measured, its maximum is assumed.
     */
    int leaderExtensionMs() {
        return Math.max(measuredExtensionMs(), lag.isMeasured() ? 0 : maxLagMs);
    }

    /** The extension of the time for which a leader waits for responses of a majority. */
    int leaseExtensionMs() {
        return leaderExtensionMs() + roundTrips.allowanceMs();
    }
}

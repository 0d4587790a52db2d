package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.delay.DelayAllowance;
import io.tidemark.controller.call.AsyncTopicsField;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * How much longer than its session a broker may be silent or stalled, judged by its recent past: heartbeats that came late
 * show a busy machine, and repeated returns show that moving its leaders does not help for long. A new process begins without a past. Owned by the
 * controller's shard; one entry for each broker.
 */
final class BrokerPatience {
    /** No session is extended beyond this, which is Kafka's default. */
    static final int MAX_SESSION_MS = 9_000;

    /** Kafka's controllers take up to this long to replace a silent active one, and only then begin new sessions. */
    static final long KAFKA_ELECTION_MS = 3_000;

    /**
     * For how long a stalled broker keeps its async topics. This is librdkafka's delivery timeout, the longest of the usual
     * clients. After it they all discard records, so waiting loses more than a new leader does.
     */
    static final int MAX_ASYNC_STALL_MS = 300_000;

    /** A broker that has worked for this long no longer counts as flapping. */
    static final long FORGET_AFTER_MS = 60_000;

    /** A broker that has failed is trusted again after working for this long, which is Kafka's interval for its rebalance. */
    static final long PROBATION_MS = 300_000;

    /** With the headroom of {@link DelayAllowance}, a heartbeat may be eight times as late as a recent one. */
    private static final int SLOWDOWN = 4;
    private static final int HALF_LIFE_MS = 10_000;

    private final class Past {
        final DelayAllowance lateness = new DelayAllowance(clock, MAX_SESSION_MS, HALF_LIFE_MS);
        final long brokerEpoch;
        long workingSinceMs = Long.MIN_VALUE;
        int returns;
        boolean isReplaced;

        Past(long brokerEpoch) {
            this.brokerEpoch = brokerEpoch;
        }

        boolean hasWorkedFor(long ms) {
            return !isReplaced && workingSinceMs <= clock.monotonicMs() - ms;
        }
    }

    private final Clock clock;
    private final long sessionMs;
    private final boolean isSessionConfigured;
    private final long intervalMs;
    private final IntSupplier heartbeatDelayMs;
    private final Map<Integer, Past> pasts = new HashMap<>();
    /** Unlike a past, this outlasts a restart, so that it covers a process that keeps crashing. */
    private final Set<Integer> onProbation = new HashSet<>();

    /** @param heartbeatDelayMs how long a starved machine or a congested network may delay the heartbeats of all brokers */
    BrokerPatience(Clock clock, long sessionMs, boolean isSessionConfigured, long intervalMs,
            IntSupplier heartbeatDelayMs) {
        this.heartbeatDelayMs = heartbeatDelayMs;
        this.clock = clock;
        this.sessionMs = sessionMs;
        this.isSessionConfigured = isSessionConfigured;
        this.intervalMs = intervalMs;
    }

    /**
     * Records a heartbeat.
     *
     * @param gapMs the time since the last one of the same session, or 0
     */
    void onHeartbeat(BrokerImage broker, long gapMs, boolean isStalled) {
        Past past = pasts.get(broker.id());
        if (past == null || past.brokerEpoch != broker.epoch()) {
            past = new Past(broker.epoch());
            pasts.put(broker.id(), past);
        }
        past.lateness.observe(SLOWDOWN * (gapMs - intervalMs));
        if (past.hasWorkedFor(FORGET_AFTER_MS))
            past.returns = 0;
        if (past.isReplaced || broker.isFenced())
            past.workingSinceMs = clock.monotonicMs();
        if (past.isReplaced && !isStalled && !broker.isFenced()) {
            past.isReplaced = false;
            past.returns++;
        }
        if (past.hasWorkedFor(PROBATION_MS))
            onProbation.remove(broker.id());
    }

    /** Records that a broker loses its leadership for being silent or stalled. */
    void onReplaced(int brokerId) {
        onProbation.add(brokerId);
        Past past = pasts.get(brokerId);
        if (past != null)
            past.isReplaced = true;
    }

    /** Returns the time that is added to a broker's session. A single return is no flapping. */
    long extraMs(int brokerId) {
        Past past = pasts.get(brokerId);
        // The delay may occur twice: a heartbeat is sent only after the response to the last one.
        long lateMs = Math.max(2L * heartbeatDelayMs.getAsInt(),
                past == null ? 0 : past.lateness.allowanceMs());
        long busyMs = Math.max(0, intervalMs + lateMs - sessionMs);
        long flappingMs = past == null ? 0 : Math.max(0, past.returns - 1) * sessionMs / 2;
        return Math.min(busyMs + flappingMs, Math.max(0, MAX_SESSION_MS - sessionMs));
    }

    /**
     * Returns for how long a silent broker keeps the leadership of its async topics.
     *
     * @param isSilentSinceElection whether this controller has had no heartbeat from it
     */
    long asyncSessionMs(boolean isSilentSinceElection) {
        if (isSessionConfigured)
            return sessionMs;
        return AsyncTopicsField.SESSION_MS + (isSilentSinceElection ? KAFKA_ELECTION_MS : 0);
    }

    /** Returns whether a broker that has been stalled for this long keeps those topics while its others move. */
    boolean keepsAsyncTopics(long stalledMs) {
        return !isSessionConfigured && stalledMs < MAX_ASYNC_STALL_MS;
    }

    /** Returns how long a reported stall is tolerated. On average it began half an interval before it was noticed. */
    long toleratedStallMs(int brokerId) {
        return sessionMs - intervalMs / 2 + extraMs(brokerId);
    }

    /** Returns whether a broker has been back for this long, if it was fenced or replaced. */
    boolean hasWorkedFor(int brokerId, long ms) {
        Past past = pasts.get(brokerId);
        return past != null && past.hasWorkedFor(ms);
    }

    /** Returns the brokers that were fenced, also at a restart, or replaced, and have not worked for long since. */
    Set<Integer> onProbation() {
        return Set.copyOf(onProbation);
    }

    void forget() {
        onProbation.clear();
        pasts.clear();
    }
}

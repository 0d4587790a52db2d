package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.FailoverDelays;
import io.tidemark.controller.call.PortProbe.ProbeResult;
import io.tidemark.controller.decision.partition.FenceBrokerSweep;
import io.tidemark.controller.decision.partition.SilentBrokerSweep;
import io.tidemark.controller.lifecycle.BrokerSweeps.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects dead brokers and fences them: when the broker's port refuses connections after its connection closed, and
 * when its session times out. One timer serves all brokers. Owned by the controller's shard.
 */
final class Fencing {
    /** How long a suspected broker has until its session ends, in milliseconds. */
    static final long SUSPICION_MS = 50;

    /**
     * The pause between two probes of a port, in milliseconds. A process that dies may close its port after its
     * connections.
     */
    static final long PROBE_INTERVAL_MS = 50;

    /** The most probes in a row: they cover a session of the default length. */
    private static final int MAX_PROBES_IN_A_ROW = 30;

    private static final Logger LOG = LoggerFactory.getLogger(Fencing.class);

    private final Shard shard;
    private final Clock clock;
    private final QuorumController controller;
    private final BrokerHeartbeatTracker tracker;
    private final BrokerSweeps sweeps;
    private final PortProbeQueue probes;
    private final FormerController former;
    private final SessionTimes times;
    private final BrokerReturns returns;
    private Shard.@Nullable Timer nextCheck;

    Fencing(Shard shard, Clock clock, QuorumController controller, BrokerHeartbeatTracker tracker,
            BrokerSweeps sweeps, PortProbeQueue probes, FormerController former, SessionTimes times,
            BrokerReturns returns) {
        this.times = times;
        this.returns = returns;
        this.shard = shard;
        this.clock = clock;
        this.controller = controller;
        this.tracker = tracker;
        this.sweeps = sweeps;
        this.probes = probes;
        this.former = former;
    }

    /**
     * Starts a session for each unfenced broker and probes it, when this controller becomes active. For the broker in
     * the same process as the previous active controller the session starts at the last contact with that controller,
     * since the process hung or was cut off then.
     */
    void begin(ClusterImage image) {
        long now = clock.monotonicNanos();
        List<BrokerImage> silentForLongestFirst = image.brokers().all().stream()
                .filter(each -> !each.isFenced())
                .sorted(Comparator.comparingLong(each -> lastContactNanos(each, now))).toList();
        for (BrokerImage each : silentForLongestFirst)
            probe(tracker.begin(each.id(), each.epoch(), image.endOffset(), lastContactNanos(each, now)),
                    each, MAX_PROBES_IN_A_ROW);
        scheduleCheck();
    }

    /** Half a session is left in any case: the process may be alive, and has to find the new active controller. */
    private long lastContactNanos(BrokerImage broker, long now) {
        long heard = former.lastContactNanos(broker.id()).orElse(now);
        return Math.clamp(heard, now - tracker.timeoutNanos() / 2, now);
    }

    void end() {
        if (nextCheck != null)
            nextCheck.cancel();
        nextCheck = null;
        probes.forget();
    }

    /**
     * Records a contact with a broker, and starts its session if it has none.
     *
     * @param endOffset the end of the committed metadata
     */
    BrokerHeartbeatState renewSession(BrokerImage broker, @Nullable CallerConnection connection,
            long endOffset) {
        long now = clock.monotonicNanos();
        BrokerHeartbeatState state = tracker.find(broker.id(), broker.epoch());
        if (state == null)
            state = tracker.begin(broker.id(), broker.epoch(), endOffset, now);
        tracker.touch(state, connection, now);
        scheduleCheck();
        return state;
    }

    /** Schedules the next check of the sessions, if none is scheduled; called when a session begins. */
    private void scheduleCheck() {
        if (nextCheck != null)
            return;
        OptionalLong nanos = tracker.nanosToNextCheck(clock.monotonicNanos());
        if (nanos.isPresent()) {
            long roundedUp = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() + 999_999);
            nextCheck = shard.schedule(roundedUp, this::check);
        }
    }

    private void check() {
        nextCheck = null;
        for (BrokerHeartbeatState each : tracker.expire(clock.monotonicNanos())) {
            if (!deferFencing(each))
                fenceSilent(each);
        }
        scheduleCheck();
    }

    private void fenceSilent(BrokerHeartbeatState state) {
        tracker.end(state.brokerId());
        fence(state.brokerId(), state.brokerEpoch(), "its heartbeats have stopped");
    }

    /**
     * Continues the session of a broker that may lead topics whose {@code leader.failover.delay.ms} is not over, and moves
     * only its other leaders. This is repeated when the next delay ends, and after each session, since configs may change.
     *
     * @return false if the broker is to be fenced now
     */
    private boolean deferFencing(BrokerHeartbeatState state) {
        BrokerImage broker = controller.newest().brokers().broker(state.brokerId());
        long now = clock.monotonicNanos();
        int overdueMs = Math.clamp(state.overdueMs(now), 0, Integer.MAX_VALUE);
        FailoverDelays delays = times.delaysIn(controller.newest());
        Integer nextDelayMs = delays.all().higher(overdueMs);
        if (broker == null || !broker.canLead() || nextDelayMs == null)
            return false;
        boolean isFirst = !state.isExtended();
        long waitMs = sweeps.kind(broker.id()) != null ? SUSPICION_MS
                : Math.min(nextDelayMs - overdueMs, times.sessionMs());
        tracker.extend(state, now, now + TimeUnit.MILLISECONDS.toNanos(waitMs));
        returns.onReplaced(broker.id());
        SilentBrokerSweep sweep = new SilentBrokerSweep(broker.id(), state.brokerEpoch(),
                tracker.responsive(now),
                topic -> delays.ofTopic(topic) > overdueMs);
        var _ = sweeps.begin(Kind.RELIEVE, broker.id(), sweep, () -> {}, outcome -> {
            if (outcome instanceof Outcome.Answered)
                onRelieved(state, sweep.kept(), isFirst);
        });
        return true;
    }

    private void onRelieved(BrokerHeartbeatState state, int kept, boolean isFirst) {
        if (kept > 0 && isFirst)
            LOG.info(
                    "Broker {} is silent; it keeps {} partitions until their leader.failover.delay.ms is over",
                    state.brokerId(), kept);
        if (kept == 0 && state.isExtended()
                && state.equals(tracker.find(state.brokerId(), state.brokerEpoch())))
            fenceSilent(state);
    }

    /** Handles the end of a broker's connection. */
    void onDisconnect(BrokerHeartbeatState state) {
        BrokerImage broker = controller.newest().brokers().broker(state.brokerId());
        if (broker != null && broker.epoch() == state.brokerEpoch() && !isFencedForGood(broker))
            probe(state, broker, 1);
    }

    private boolean isFencedForGood(BrokerImage broker) {
        return broker.isFenced() && sweeps.kind(broker.id()) != Kind.UNFENCE;
    }

    /** @param times the number of this probe, from 1 */
    private void probe(BrokerHeartbeatState state, BrokerImage broker, int times) {
        long probedNanos = clock.monotonicNanos();
        probes.probe(broker.listeners(), result -> {
            if (!isWithoutContactSince(state, probedNanos))
                return;
            if (result == ProbeResult.REFUSED)
                giveUp(state);
            else if (result == ProbeResult.ACCEPTED && times < MAX_PROBES_IN_A_ROW)
                shard.schedule(PROBE_INTERVAL_MS, () -> probeAgain(state, broker, probedNanos, times));
        });
    }

    private void probeAgain(BrokerHeartbeatState state, BrokerImage broker, long probedNanos, int times) {
        if (controller.isActive() && isWithoutContactSince(state, probedNanos))
            probe(state, broker, times + 1);
    }

    /** Returns whether there was no contact since the probe was sent; a contact counts more than the probe's result. */
    private boolean isWithoutContactSince(BrokerHeartbeatState state, long probedNanos) {
        BrokerHeartbeatState current = tracker.find(state.brokerId(), state.brokerEpoch());
        return state.equals(current) && state.connection() == null
                && state.contactNanos() <= probedNanos;
    }

    private void giveUp(BrokerHeartbeatState state) {
        tracker.end(state.brokerId());
        fence(state.brokerId(), state.brokerEpoch(), "its port refuses connections");
    }

    /** Fences a broker, unless it is fenced, unregistered, or already being fenced. */
    void fence(int brokerId, long brokerEpoch, String why) {
        BrokerImage broker = controller.newest().brokers().broker(brokerId);
        if (broker == null || broker.epoch() != brokerEpoch || isFencedForGood(broker))
            return;
        boolean started = sweeps.begin(Kind.FENCE, brokerId, new FenceBrokerSweep(brokerId, brokerEpoch),
                () -> {}, outcome -> fenced(brokerId, brokerEpoch, outcome));
        if (started) {
            returns.onReplaced(brokerId);
            LOG.info("Fencing broker {} with epoch {}, since {}", brokerId, brokerEpoch, why);
        }
    }

    /** Retries a failed fencing later: a new session begins, and ends again if the broker stays silent. */
    private void fenced(int brokerId, long brokerEpoch, Outcome<ClusterImage> outcome) {
        if (outcome instanceof Outcome.Answered || !controller.isActive())
            return;
        LOG.warn("Failed to fence broker {} with epoch {}; retrying: {}", brokerId, brokerEpoch, outcome);
        if (tracker.find(brokerId, brokerEpoch) == null) {
            tracker.begin(brokerId, brokerEpoch, controller.committed().endOffset(), clock.monotonicNanos());
            scheduleCheck();
        }
    }
}

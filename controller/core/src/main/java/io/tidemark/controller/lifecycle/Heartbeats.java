package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.task.Outcome.Answered;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.LogEndField;
import io.tidemark.controller.call.ReplicaCapacityField;
import io.tidemark.controller.call.StallFields;
import io.tidemark.controller.call.StallReport;
import io.tidemark.controller.decision.ReplicaCapacities;
import io.tidemark.controller.decision.partition.ControlledShutdownSweep;
import io.tidemark.controller.decision.partition.UnfenceSweep;
import io.tidemark.controller.lifecycle.BrokerSweeps.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Responds to heartbeats (KIP-631) at once, from the committed image, and starts the changes that they request. A
 * broker sees the result in its image, or in the response to its next heartbeat. Owned by the controller's shard.
 */
final class Heartbeats {
    /** A broker in controlled shutdown, with the epoch of its registration. */
    private record Stopping(long brokerEpoch, ControlledShutdown shutdown) {}

    private final Clock clock;
    private final QuorumController controller;
    private final BrokerHeartbeatTracker tracker;
    private final BrokerSweeps sweeps;
    private final Fencing fencing;
    private final Registrations registrations;
    private final LogEndReports logEnds;
    private final StalledBrokers stalls;
    private final SessionTimes times;
    private final OfflineLogDirectories offlineLogDirectories;
    private final Map<Integer, Stopping> stopping = new HashMap<>();

    /** The last capacity that each broker has reported; it outlasts the broker's restart. */
    private final Map<Integer, Integer> capacities = new HashMap<>();

    Heartbeats(Clock clock, QuorumController controller, BrokerHeartbeatTracker tracker, BrokerSweeps sweeps,
            Fencing fencing, Registrations registrations, LogEndReports logEnds, StalledBrokers stalls,
            SessionTimes times) {
        this.times = times;
        this.stalls = stalls;
        this.logEnds = logEnds;
        this.clock = clock;
        this.controller = controller;
        this.tracker = tracker;
        this.sweeps = sweeps;
        this.fencing = fencing;
        this.registrations = registrations;
        offlineLogDirectories = new OfflineLogDirectories(sweeps);
    }

    void onRequest(CallerConnection connection, BrokerHeartbeatRequestData request,
            Consumer<Outcome<BrokerHeartbeatResponseData>> callback) {
        ClusterImage image = controller.committed();
        BrokerImage broker = image.brokers().broker(request.brokerId());
        BrokerHeartbeatResponseData response = new BrokerHeartbeatResponseData();
        StallReport report = StallFields.read(request);
        if (broker == null) {
            response.setErrorCode(Errors.BROKER_ID_NOT_REGISTERED.code());
        } else if (broker.epoch() != request.brokerEpoch() || registrations.isUnderWay(broker.id())) {
            response.setErrorCode(Errors.STALE_BROKER_EPOCH.code());
        } else if (registrations.refusesRunning(connection, broker)) {
            response.setErrorCode(Errors.UNSUPPORTED_VERSION.code());
        } else {
            times.onHeartbeat(gapMs(connection, broker));
            stalls.onHeartbeat(broker, report);
            HeartbeatAction action = onContact(connection, broker, request, response);
            logEnds.onHeartbeat(broker, LogEndField.read(request));
            capacities.put(broker.id(),
                    ReplicaCapacityField.read(request).orElse(ReplicaCapacities.UNLIMITED));
            startChange(broker, action);
            offlineLogDirectories.onHeartbeat(broker, request.offlineLogDirs());
            response.setIsFenced(broker.isFenced()).setShouldShutDown(action == HeartbeatAction.SHUT_DOWN);
        }
        if (report != null)
            StallFields.acknowledge(response, stalls.wantsProbes());
        times.leaseTerms(sweeps.leaseOffset(request.brokerId())).addTo(response);
        callback.accept(new Answered<>(response));
    }

    private long gapMs(CallerConnection connection, BrokerImage broker) {
        BrokerHeartbeatState state = tracker.find(broker.id(), broker.epoch());
        return state == null ? 0 : state.gapMs(connection, clock.monotonicNanos());
    }

    private HeartbeatAction onContact(CallerConnection connection, BrokerImage broker,
            BrokerHeartbeatRequestData request, BrokerHeartbeatResponseData response) {
        long now = clock.monotonicNanos();
        long committed = controller.committed().endOffset();
        BrokerHeartbeatState state = tracker.find(broker.id(), broker.epoch());
        if (state == null)
            state = tracker.begin(broker.id(), broker.epoch(), committed, now);
        tracker.touch(state, connection, now);
        fencing.scheduleCheck();
        boolean caughtUp = state.onMetadataOffset(request.currentMetadataOffset(), committed);
        response.setIsCaughtUp(caughtUp);
        return HeartbeatAction.of(broker, request, caughtUp && !stalls.isStuck(broker.id()));
    }

    private void startChange(BrokerImage broker, HeartbeatAction action) {
        switch (action) {
            case UNFENCE -> sweeps.begin(Kind.UNFENCE, broker.id(),
                    new UnfenceSweep(broker.id(), broker.epoch()), () -> {}, _ -> {});
            case FENCE -> fencing.fence(broker.id(), broker.epoch(), "it requested it");
            case CONTROLLED_SHUTDOWN -> handOver(broker);
            case NONE, SHUT_DOWN -> {
                // Nothing to do.
            }
        }
    }

    private void handOver(BrokerImage broker) {
        if (sweeps.kind(broker.id()) != null)
            return;
        long now = clock.monotonicNanos();
        Stopping known = stopping.get(broker.id());
        if (known == null || known.brokerEpoch != broker.epoch()) {
            known = new Stopping(broker.epoch(), new ControlledShutdown(now));
            stopping.put(broker.id(), known);
        }
        ControlledShutdown shutdown = known.shutdown;
        BrokerHeartbeatState own = tracker.find(broker.id(), broker.epoch());
        long ownEndOffset = own == null ? BrokerHeartbeatState.NO_HEARTBEAT : own.metadataOffset();
        switch (shutdown.next(ownEndOffset, leastOfOthers(broker.id()), now)) {
            case SWEEP -> sweep(broker, shutdown);
            case LEAVE ->
                fencing.fence(broker.id(), broker.epoch(), "its controlled shutdown is complete");
            case WAIT -> {
                // The next heartbeat checks again.
            }
        }
    }

    private void sweep(BrokerImage broker, ControlledShutdown shutdown) {
        ControlledShutdownSweep sweep = new ControlledShutdownSweep(broker.id(), broker.epoch());
        sweeps.begin(Kind.CONTROLLED_SHUTDOWN, broker.id(), sweep, () -> {}, outcome -> {
            if (outcome instanceof Answered<ClusterImage>(ClusterImage after))
                shutdown.onSweepEnd(after.endOffset(), sweep.couldBeTakenOver(), clock.monotonicNanos());
        });
    }

    /** A silent broker does not delay another one's shutdown for longer than its session. */
    private long leastOfOthers(int stoppingBroker) {
        long least = Long.MAX_VALUE;
        for (BrokerImage each : controller.committed().brokers().all()) {
            BrokerHeartbeatState state = tracker.find(each.id(), each.epoch());
            if (each.id() != stoppingBroker && !each.isFenced() && state != null)
                least = Math.min(least, state.metadataOffset());
        }
        return least;
    }

    /** As {@link ReplicaCapacities#of}. */
    int capacityOf(int brokerId) {
        return capacities.getOrDefault(brokerId, ReplicaCapacities.UNLIMITED);
    }

    void forget() {
        stalls.forget();
        capacities.clear();
        stopping.clear();
        offlineLogDirectories.forget();
    }

    /** The state change that a heartbeat requests, given the broker's current state. */
    private enum HeartbeatAction {
        /** No change. */
        NONE,
        /** The broker is ready to be unfenced. */
        UNFENCE,
        /** The broker requests to be fenced. */
        FENCE,
        /** The broker requests a controlled shutdown, and may still lead partitions. */
        CONTROLLED_SHUTDOWN,
        /** The broker requests a controlled shutdown and is fenced already: it may exit. */
        SHUT_DOWN;

        /**
         * Returns the change.
         *
         * @param broker the committed state of the broker
         * @param caughtUp whether its image is new enough for it to be unfenced
         */
        static HeartbeatAction of(BrokerImage broker, BrokerHeartbeatRequestData heartbeat,
                boolean caughtUp) {
            boolean stopping = heartbeat.wantShutDown() || broker.isInControlledShutdown();
            if (stopping)
                return broker.isFenced() ? SHUT_DOWN : CONTROLLED_SHUTDOWN;
            if (broker.isFenced())
                return caughtUp && !heartbeat.wantFence() ? UNFENCE : NONE;
            return heartbeat.wantFence() ? FENCE : NONE;
        }
    }
}

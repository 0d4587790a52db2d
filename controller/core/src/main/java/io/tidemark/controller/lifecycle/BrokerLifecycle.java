package io.tidemark.controller.lifecycle;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.peer.Allowance;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.StallVerdict;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.task.Outcome.Answered;
import io.tidemark.controller.active.ControllerActivationListener;
import io.tidemark.controller.active.PeriodicSweep;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.LogEndField;
import io.tidemark.controller.call.PortProbe;
import io.tidemark.controller.call.ReplicaCapacityField;
import io.tidemark.controller.call.StallFields;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.ReplicaCapacities;
import io.tidemark.controller.decision.partition.ControlledShutdownSweep;
import io.tidemark.controller.decision.partition.LoseDirectoriesSweep;
import io.tidemark.controller.decision.partition.UncleanElectionSweep;
import io.tidemark.controller.decision.partition.UnfenceSweep;
import io.tidemark.controller.decision.partition.UnregisterBrokerSweep;
import io.tidemark.controller.lifecycle.BrokerSweeps.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves registrations, heartbeats and unregistrations of brokers on the active controller. See the package for its
 * guarantees. Owned by the controller's shard.
 */
public final class BrokerLifecycle implements ControllerActivationListener {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerLifecycle.class);

    /** A broker in controlled shutdown, with the epoch of its registration. */
    private record Stopping(long brokerEpoch, ControlledShutdown shutdown) {}

    /** The directories that were swept for one registration of a broker. */
    private record SweptDirectories(long brokerEpoch, Set<Uuid> directories) {}

    private final Shard shard;
    private final Clock clock;
    private final SessionTimes times;
    private final QuorumController controller;
    private final BrokerHeartbeatTracker tracker;
    private final BrokerSweeps sweeps;
    private final Fencing fencing;
    private final Registrations registrations;
    private final StalledBrokers stalls;
    private final PeriodicSweep rebalance;
    private final boolean rebalancesLeaders;
    private final LogEndReports logEnds;
    private final Map<Integer, Stopping> stopping = new HashMap<>();
    private final Map<Integer, SweptDirectories> sweptDirectories = new HashMap<>();

    /** The last capacity that each broker has reported; it outlasts the broker's restart. */
    private final Map<Integer, Integer> capacities = new HashMap<>();
    private boolean isElecting;

    /**
     * Creates the service of one controller; the caller adds it to the controller's activation listeners.
     *
     * @param config the configuration of the controller's node
     * @param port probes the ports of brokers that may be gone
     * @param former the last contact with the previous active controller
     * @param allowance is added to every session, and learns of late heartbeats
     * @param hasLostMajority whether this controller is probably cut off, and misses heartbeats for that reason
     * @param doubtMs for how long another controller may have been active without this one knowing
     */
    public BrokerLifecycle(Shard shard, Clock clock, NodeConfig config, QuorumController controller,
            PortProbe port, FormerController former, Allowance allowance, BooleanSupplier hasLostMajority,
            IntSupplier doubtMs) {
        this.shard = shard;
        this.clock = clock;
        this.controller = controller;
        times = new SessionTimes(config, allowance, hasLostMajority, doubtMs);
        BrokerReturns returns = new BrokerReturns(clock);
        tracker = new BrokerHeartbeatTracker(
                TimeUnit.MILLISECONDS.toNanos(times.sessionMs()),
                TimeUnit.MILLISECONDS.toNanos(Fencing.SUSPICION_MS),
                () -> TimeUnit.MILLISECONDS.toNanos(times.extraMs()));
        sweeps = new BrokerSweeps(controller);
        fencing = new Fencing(shard, clock, controller, tracker, sweeps,
                new PortProbeQueue(port, config.listeners().interBroker()), former, times, returns);
        stalls = new StalledBrokers(clock, controller, sweeps, fencing, times, returns);
        registrations = new Registrations(clock, controller, tracker, sweeps, fencing);
        logEnds = new LogEndReports(shard, clock, controller::newest, this::electLeaders);
        rebalancesLeaders = config.get(ReplicationKeys.AUTO_LEADER_REBALANCE_ENABLE);
        long intervalMs = TimeUnit.SECONDS
                .toMillis(config.get(ReplicationKeys.LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS));
        rebalance = new PeriodicSweep(shard, controller, intervalMs,
                new LeaderRebalance(controller::newest, returns, stalls, intervalMs));
    }

    /**
     * Unfenced brokers stay unfenced, and are probed. A partition that lost its leader in a sweep that ended with the
     * previous controller gets one now.
     */
    @Override
    public void onActive(int epoch, ClusterImage image) {
        controller.use(logEnds);
        controller.limitBy(id -> capacities.getOrDefault(id, ReplicaCapacities.UNLIMITED));
        controller.avoid(stalls::outperformed);
        sweeps.onActive(image);
        fencing.begin(image);
        controller.start(UncleanElectionSweep.ofAllTopics(), Set.of(), _ -> {});
        if (rebalancesLeaders)
            rebalance.onActive(epoch, image);
    }

    private void electLeaders() {
        if (isElecting)
            return;
        isElecting = true;
        controller.start(UncleanElectionSweep.ofAllTopics(), Set.of(), _ -> isElecting = false);
    }

    @Override
    public void onInactive(int epoch) {
        rebalance.onInactive(epoch);
        fencing.end();
        stalls.forget();
        capacities.clear();
        stopping.clear();
        sweptDirectories.clear();
        logEnds.forget();
        registrations.forget();
        sweeps.forget();
        tracker.endAll();
    }

    /** Handles BrokerRegistration. */
    public void register(CallerConnection connection, BrokerRegistrationRequestData request,
            Consumer<Outcome<BrokerRegistrationResponseData>> callback) {
        shard.requireOwner(this);
        if (controller.isActive())
            registrations.onRequest(connection, request, callback);
        else
            callback.accept(QuorumController.notActive());
    }

    /** Handles UnregisterBroker. */
    public void unregister(CallerConnection connection, UnregisterBrokerRequestData request,
            Consumer<Outcome<UnregisterBrokerResponseData>> callback) {
        shard.requireOwner(this);
        if (!controller.isActive()) {
            callback.accept(QuorumController.notActive());
            return;
        }
        ClusterImage image = controller.newest();
        Optional<UnregisterBrokerResponseData> refusal = UnregisterBrokerSweep.refusal(image, request);
        BrokerImage broker = image.brokers().broker(request.brokerId());
        if (refusal.isPresent() || broker == null) {
            controller.submit((_, _) -> ControllerResult.withoutRecords(refusal.orElseThrow()), callback);
            return;
        }
        boolean started = sweeps.begin(Kind.UNREGISTER, broker.id(),
                new UnregisterBrokerSweep(broker.id(), broker.epoch()), () -> {},
                outcome -> callback.accept(outcome.map(_ -> new UnregisterBrokerResponseData())));
        if (started)
            tracker.end(broker.id());
        else
            callback.accept(new Outcome.NotDone<>("A concurrent change of the broker was applied first."));
    }

    /** Handles the end of a connection; if a broker used it, that broker may be gone. */
    public void onClosed(CallerConnection connection) {
        shard.requireOwner(this);
        registrations.onClosed(connection);
        tracker.onDisconnect(connection).forEach(fencing::onDisconnect);
    }

    /** Returns why the leaders on stalled brokers stay or move; nothing unless this controller is active. */
    public List<StallVerdict> stallVerdicts() {
        shard.requireOwner(this);
        return controller.isActive() ? stalls.verdicts() : List.of();
    }

    /** Returns how many elections have waited for the log ends of replicas. Callable on any thread. */
    public long delayedElections() {
        return logEnds.delayedElections();
    }

    // ---- heartbeats

    /**
     * Handles BrokerHeartbeat (KIP-631): responds at once, from the committed image, and starts the change that it
     * requests. The broker sees the result in its image, or in the response to its next heartbeat.
     * {@code currentMetadataOffset} is the end offset of the broker's image: that of the entry after the last one that
     * it has replayed.
     */
    public void heartbeat(CallerConnection connection, BrokerHeartbeatRequestData request,
            Consumer<Outcome<BrokerHeartbeatResponseData>> callback) {
        shard.requireOwner(this);
        if (!controller.isActive()) {
            callback.accept(QuorumController.notActive());
            return;
        }
        ClusterImage image = controller.committed();
        BrokerImage broker = image.brokers().broker(request.brokerId());
        BrokerHeartbeatResponseData response = new BrokerHeartbeatResponseData();
        if (broker == null) {
            response.setErrorCode(Errors.BROKER_ID_NOT_REGISTERED.code());
        } else if (broker.epoch() != request.brokerEpoch() || registrations.isUnderWay(broker.id())) {
            response.setErrorCode(Errors.STALE_BROKER_EPOCH.code());
        } else if (registrations.refusesRunning(connection, broker)) {
            response.setErrorCode(Errors.UNSUPPORTED_VERSION.code());
        } else {
            times.onHeartbeat(gapMs(connection, broker));
            stalls.onHeartbeat(broker, StallFields.read(request));
            HeartbeatAction action = onContact(connection, broker, request, response);
            logEnds.onHeartbeat(broker, LogEndField.read(request));
            capacities.put(broker.id(),
                    ReplicaCapacityField.read(request).orElse(ReplicaCapacities.UNLIMITED));
            startChange(broker, action);
            sweepOfflineDirectories(broker, request.offlineLogDirs());
            response.setIsFenced(broker.isFenced()).setShouldShutDown(action == HeartbeatAction.SHUT_DOWN);
        }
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
        long committed = controller.committed().endOffset();
        boolean caughtUp = fencing.renewSession(broker, connection, committed)
                .onMetadataOffset(request.currentMetadataOffset(), committed);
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

    /**
     * Starts a sweep when a heartbeat reports failed log directories (KIP-858). A sweep that was replaced by another
     * one is started again by a later heartbeat, and so is one of the previous active controller: it finds the rest.
     */
    private void sweepOfflineDirectories(BrokerImage broker, List<Uuid> offline) {
        if (offline.isEmpty())
            return;
        Set<Uuid> all = new HashSet<>(offline);
        SweptDirectories last = sweptDirectories.get(broker.id());
        boolean isKnown = last != null && last.brokerEpoch == broker.epoch()
                && last.directories.containsAll(all);
        if (isKnown || sweeps.kind(broker.id()) != null)
            return;
        LOG.warn("Broker {} reported the log directories {} as offline", broker.id(), all);
        sweeps.begin(Kind.LOSE_DIRECTORIES, broker.id(),
                new LoseDirectoriesSweep(broker.id(), broker.epoch(), all), () -> {}, outcome -> {
                    if (outcome instanceof Answered<?>)
                        sweptDirectories.put(broker.id(), new SweptDirectories(broker.epoch(), all));
                });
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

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
import io.tidemark.controller.active.ControllerActivationListener;
import io.tidemark.controller.active.PeriodicSweep;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.PortProbe;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.partition.UncleanElectionSweep;
import io.tidemark.controller.decision.partition.UnregisterBrokerSweep;
import io.tidemark.controller.lifecycle.BrokerSweeps.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;

/**
 * Serves registrations, heartbeats and unregistrations of brokers on the active controller. See the package for its
 * guarantees. Owned by the controller's shard.
 */
public final class BrokerLifecycle implements ControllerActivationListener {
    private final Shard shard;
    private final QuorumController controller;
    private final BrokerHeartbeatTracker tracker;
    private final BrokerSweeps sweeps;
    private final Fencing fencing;
    private final Registrations registrations;
    private final StalledBrokers stalls;
    private final Heartbeats heartbeats;
    private final PeriodicSweep rebalance;
    private final boolean rebalancesLeaders;
    private final LogEndReports logEnds;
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
        this.controller = controller;
        SessionTimes times = new SessionTimes(config, allowance, hasLostMajority, doubtMs);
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
        heartbeats = new Heartbeats(clock, controller, tracker, sweeps, fencing, registrations, logEnds,
                stalls, times);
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
        controller.limitBy(heartbeats::capacityOf);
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
        heartbeats.forget();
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

    /**
     * Handles BrokerHeartbeat. {@code currentMetadataOffset} is the end offset of the broker's image: that of the entry
     * after the last one that it has replayed.
     */
    public void heartbeat(CallerConnection connection, BrokerHeartbeatRequestData request,
            Consumer<Outcome<BrokerHeartbeatResponseData>> callback) {
        shard.requireOwner(this);
        if (controller.isActive())
            heartbeats.onRequest(connection, request, callback);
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
}

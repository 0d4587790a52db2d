package io.tidemark.broker.sim;

import io.tidemark.broker.api.DirectRequests;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.peer.SimulatedPeers;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.api.ShareService;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.store.CoordinatedStateStore;
import io.tidemark.broker.sim.link.SimulatedLink;
import io.tidemark.broker.sim.link.SimulatedPeerHandler;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.sim.SeededRandomness;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a broker's process that store the state of share groups: the product's classes, connected as in
 * {@code broker.node}.
 */
final class ShareStateServer {
    private static final int MAX_HANG_MS = 200;
    private static final int MAX_LATE_MS = 3_000;

    private final ClusterBroker.Incarnation incarnation;
    private final ClusterWorld world;
    private final SeededRandomness random;
    private final ShareStateStore store;

    ShareStateServer(ClusterBroker.Incarnation incarnation, Executor io) {
        this.incarnation = incarnation;
        world = incarnation.broker().world;
        random = world.random.fork("share state of " + incarnation.first());
        NodeConfig config = world.configOf(incarnation.broker().id);
        ShareCoordinators coordinators = new ShareCoordinators(config, incarnation.replicas,
                incarnation.images,
                world.scheduler.clock(), io, MemoryBudget.unlimited());
        DirectRequests requests = new DirectRequests();
        ShareService.stateHandlers(coordinators).forEach(requests::add);
        incarnation.broker().host.listen(SimulatedPeerHandler.PORT, incarnation.first(),
                connection -> new SimulatedPeerHandler(connection, incarnation.first(), requests, random));
        store = new CoordinatedStateStore(config, incarnation.first(), world.scheduler.clock(),
                incarnation.images, coordinators, withLateRequests(peers()), () -> {});
    }

    ShareStateStore store() {
        return store;
    }

    private Peers peers() {
        ClusterBroker from = incarnation.broker();
        return SimulatedPeers.of(incarnation.first(),
                broker -> incarnation.images.isAlive(broker) ? incarnation.address(broker) : Optional.empty(),
                (host, listener) -> new SimulatedLink(from.host, incarnation.first(),
                        world.network.host(host), SimulatedPeerHandler.PORT, listener));
    }

    /**
     * Some requests get no response, and arrive later, as over a connection that hangs: until the process that they were
     * sent to ends.
     */
    private Peers withLateRequests(Peers peers) {
        return (int broker, short version, ApiMessage request, int timeoutMs,
                Consumer<@Nullable ApiMessage> callback) -> {
            if (random.oneIn(10))
                sendLate(peers, broker, version, request, callback);
            else
                peers.send(broker, version, request, timeoutMs, callback);
        };
    }

    private void sendLate(Peers peers, int to, short version, ApiMessage request,
            Consumer<@Nullable ApiMessage> callback) {
        ClusterBroker.Incarnation target = world.broker(to).incarnation();
        incarnation.first().schedule(random.nextInt(MAX_HANG_MS), () -> callback.accept(null));
        incarnation.first().schedule(random.nextInt(MAX_LATE_MS), () -> {
            if (target != null && !target.isOver())
                peers.send(to, version, request, MAX_LATE_MS, _ -> {});
        });
    }
}

package io.tidemark.testing.cluster;

import com.google.protobuf.Message;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.HaltingFaultHandler;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.rpc.Handshake;
import io.tidemark.controller.rpc.PeerLogins;
import io.tidemark.controller.rpc.RpcCallServer;
import io.tidemark.controller.rpc.RpcControllerCalls;
import io.tidemark.controller.rpc.RpcCounters;
import io.tidemark.controller.rpc.RpcTransport;
import io.tidemark.controller.rpc.TlsTransition;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Finds the active controller of a cluster with the controllers' own protocol. */
public final class QuorumProbe implements AutoCloseable {
    private static final int UNUSED_NODE_ID = 1_000;
    private static final int TIMEOUT_MS = 500;

    private final Map<Integer, InetSocketAddress> controllers;
    private final ShardGroup loop;
    private final BoundedPool workers;
    private final RpcControllerCalls calls;

    /** @param controllers the addresses of the controllers by their node ids */
    public QuorumProbe(Map<Integer, InetSocketAddress> controllers) {
        this.controllers = Map.copyOf(controllers);
        HaltingFaultHandler faults = new HaltingFaultHandler();
        loop = ShardGroup.start("probe", 1, faults);
        workers = new BoundedPool("probe-worker", 1, 1_000, faults);
        RpcTransport transport = new RpcTransport(loop.shard(0).eventLoop(), workers, workers,
                new PeerNetwork(SystemClock.INSTANCE),
                RpcCallServer.TYPES, null, PeerLogins.NONE, new AnonymousHandshake(), new RpcCounters(),
                TlsTransition.REQUIRED);
        calls = new RpcControllerCalls(loop.shard(0), transport, this.controllers::get, TIMEOUT_MS);
    }

    /** An active controller and its epoch. */
    public record Active(int node, int epoch) {}

    /** Returns the controller that reports itself as active, with the highest epoch; empty if none does. */
    public Optional<Active> active() throws Exception {
        return reported().entrySet().stream().filter(each -> each.getValue().node() == each.getKey())
                .map(Map.Entry::getValue).max(Comparator.comparingInt(Active::epoch));
    }

    /** Returns the active controller if all controllers report the same one in the same epoch; otherwise empty. */
    public Optional<Active> agreed() throws Exception {
        Map<Integer, Active> reported = reported();
        Set<Active> named = Set.copyOf(reported.values());
        return reported.size() == controllers.size() && named.size() == 1 ? named.stream().findFirst()
                : Optional.empty();
    }

    /** Returns the active controller that each controller reports; omits those that do not respond or know of none. */
    private Map<Integer, Active> reported() throws Exception {
        Map<Integer, Active> reported = new HashMap<>();
        for (int node : controllers.keySet()) {
            HelloResponse response = hello(node);
            if (response == null || response.getActiveController().getNodeId() < 0)
                continue;
            reported.put(node, new Active(response.getActiveController().getNodeId(),
                    response.getActiveController().getEpoch()));
        }
        return reported;
    }

    private @Nullable HelloResponse hello(int node) throws Exception {
        CompletableFuture<Outcome<Message>> outcome = new CompletableFuture<>();
        loop.shard(0).execute(
                () -> calls.call(node, new AnonymousHandshake().hello(), TIMEOUT_MS, outcome::complete));
        return outcome.get(10, TimeUnit.SECONDS) instanceof Outcome.Answered<Message>(Message message)
                && message instanceof HelloResponse response ? response : null;
    }

    @Override
    public void close() {
        try {
            loop.close(TIMEOUT_MS);
            workers.close(TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The handshake of a node that belongs to no cluster. */
    private static final class AnonymousHandshake implements Handshake {
        @Override
        public HelloRequest hello() {
            return HelloRequest.newBuilder().setNodeId(UNUSED_NODE_ID).build();
        }

        @Override
        public @Nullable String rejectionReason(String peer, HelloResponse response) {
            return null;
        }
    }
}

package io.tidemark.controller.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.tidemark.common.config.Voter;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.rpc.Handshake;
import io.tidemark.controller.rpc.PeerLogins;
import io.tidemark.controller.rpc.RpcCallServer;
import io.tidemark.controller.rpc.RpcControllerCalls;
import io.tidemark.controller.rpc.RpcCounters;
import io.tidemark.controller.rpc.RpcTransport;
import io.tidemark.controller.rpc.TlsTransition;
import io.tidemark.sim.FailingFaultHandler;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.jspecify.annotations.Nullable;

/** A client that calls controllers like a broker. */
final class ControllerCaller {
    private static final int NODE_ID = 1000;
    private static final long TIMEOUT_MS = 15_000;

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start(1, faults);
    private final BoundedPool workers = new BoundedPool("caller", 1, 100, faults);
    private final Map<Integer, Voter> addresses = new ConcurrentHashMap<>();
    private final RpcControllerCalls calls;

    ControllerCaller() {
        Handshake handshake = new Handshake() {
            @Override
            public HelloRequest hello() {
                return HelloRequest.newBuilder().setNodeId(NODE_ID).build();
            }

            @Override
            public @Nullable String rejectionReason(String peer, HelloResponse response) {
                return null;
            }
        };
        calls = new RpcControllerCalls(shards.shard(0),
                new RpcTransport(shards.shard(0).eventLoop(), workers, workers,
                        new PeerNetwork(SystemClock.INSTANCE), RpcCallServer.TYPES, null,
                        PeerLogins.NONE, handshake, new RpcCounters(), TlsTransition.REQUIRED),
                this::address, 1_000);
    }

    void addVoter(Voter voter) {
        addresses.put(voter.nodeId(), voter);
    }

    private @Nullable InetSocketAddress address(int nodeId) {
        Voter voter = addresses.get(nodeId);
        return voter == null ? null : InetSocketAddress.createUnresolved(voter.host(), voter.port());
    }

    private Outcome<Message> call(int nodeId, Message request) throws Exception {
        CompletableFuture<Outcome<Message>> outcome = new CompletableFuture<>();
        shards.shard(0).execute(() -> calls.call(nodeId, request, TIMEOUT_MS, outcome::complete));
        return outcome.get(2 * TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    /** Returns a node's response to a hello; null if there is none. */
    @Nullable
    HelloResponse hello(int nodeId) throws Exception {
        return call(nodeId, HelloRequest.newBuilder().setNodeId(NODE_ID)
                .build()) instanceof Outcome.Answered<Message>(HelloResponse hello) ? hello : null;
    }

    /** Sends a request to a controller; returns null if it is not the active one or does not respond. */
    <R extends ApiMessage> @Nullable R send(int nodeId, ApiMessage request, Class<R> type) throws Exception {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        return send(nodeId, key.latestVersion(), request, type);
    }

    /** Sends a request in the given version. */
    <R extends ApiMessage> @Nullable R send(int nodeId, short version, ApiMessage request, Class<R> type)
            throws Exception {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        ForwardRequest forward = ForwardRequest.newBuilder().setApiKey(key.id).setApiVersion(version)
                .setBody(ByteString.copyFrom(bytes(request, version))).build();
        if (!(call(nodeId, forward) instanceof Outcome.Answered<Message>(ForwardResponse response))
                || response.getStatus() != CallStatus.ANSWERED)
            return null;
        ApiMessage body = key.messageType.newResponse();
        body.read(new ByteBufferAccessor(
                response.getBody().asReadOnlyByteBuffer()), version);
        return type.cast(body);
    }

    private static byte[] bytes(ApiMessage message, short version) {
        return MessageUtil.toByteBufferAccessor(message, version).buffer().array();
    }

    void close() throws InterruptedException {
        shards.shard(0).execute(calls::close);
        workers.close(TIMEOUT_MS);
        shards.close(TIMEOUT_MS);
    }
}

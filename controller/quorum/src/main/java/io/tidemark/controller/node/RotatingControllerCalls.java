package io.tidemark.controller.node;

import com.google.protobuf.Message;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.Voter;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.wire.MalformedFrame;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.client.BootstrapSearch;
import io.tidemark.controller.client.KafkaCall;
import io.tidemark.controller.client.ReportedVoters;
import io.tidemark.controller.identity.ControllerAddresses;
import io.tidemark.controller.identity.ControllerIdentity;
import io.tidemark.controller.membership.ActiveControllerCalls;
import io.tidemark.controller.membership.OwnMembership;
import io.tidemark.controller.membership.QuorumDescription;
import io.tidemark.controller.rpc.Handshake;
import io.tidemark.controller.rpc.RpcControllerCalls;
import io.tidemark.controller.rpc.RpcTransport;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Finds the active controller by trying all known ones in turn. It connects without a directory id, as a broker does,
 * since the others refuse a voter whose directory they do not know. Confined to the controller's shard.
 */
final class RotatingControllerCalls implements ActiveControllerCalls, Handshake {
    private static final int DESCRIBE_TIMEOUT_MS = 2_000;
    private static final int CHANGE_TIMEOUT_MS = OwnMembership.ADD_TIMEOUT_MS + DESCRIBE_TIMEOUT_MS;

    private final NodeConfig config;
    private final ControllerIdentity self;
    private final ControllerAddresses addresses;
    private final RpcControllerCalls calls;
    private final ReportedVoters reported = new ReportedVoters();
    private int failures;

    RotatingControllerCalls(Shard shard, RpcTransport transport, NodeConfig config, ControllerIdentity self,
            ControllerAddresses addresses) {
        this.config = config;
        this.self = self;
        this.addresses = addresses;
        calls = new RpcControllerCalls(shard, transport.with(this), id -> candidates().get(id),
                RpcControllerCalls.CONNECT_TIMEOUT_MS);
    }

    /** The voters by node id, at their most likely addresses, and then the bootstrap servers by their numbers. */
    private Map<Integer, InetSocketAddress> candidates() {
        Map<Integer, InetSocketAddress> found = new TreeMap<>(Comparator.reverseOrder());
        List<InetSocketAddress> servers = config.bootstrapServers();
        for (int number : BootstrapSearch.numbers(servers.size()))
            found.put(number, Objects.requireNonNull(BootstrapSearch.address(servers, number)));
        config.voters().forEach(each -> found.put(each.nodeId(), unresolved(each)));
        found.putAll(reported.addresses());
        addresses.names().configured()
                .forEach(each -> found.put(each.nodeId(), unresolved(addresses.addressOf(each))));
        found.remove(self.nodeId(), unresolved(config.asVoter()));
        return found;
    }

    private static InetSocketAddress unresolved(Voter voter) {
        return InetSocketAddress.createUnresolved(voter.host(), voter.port());
    }

    @Override
    public <R extends ApiMessage> void send(ApiMessage request, Class<R> type,
            Consumer<Outcome<R>> callback) {
        List<Integer> ids = List.copyOf(candidates().keySet());
        int target = ids.isEmpty() ? self.nodeId() : ids.get(Math.floorMod(failures, ids.size()));
        ApiKeys key = ApiKeys.forId(request.apiKey());
        boolean isChange = key != ApiKeys.DESCRIBE_QUORUM;
        KafkaCall call = new KafkaCall(key, isChange ? 0 : QuorumDescription.FIRST_WITH_DIRECTORIES);
        calls.call(target, call.request(request), isChange ? CHANGE_TIMEOUT_MS : DESCRIBE_TIMEOUT_MS,
                outcome -> {
                    Outcome<R> result = outcome.flatMap(message -> parse(call, message, type));
                    if (!(result instanceof Outcome.Answered)) {
                        failures++;
                        calls.disconnect(target);
                    }
                    callback.accept(result);
                });
    }

    private static <R extends ApiMessage> Outcome<R> parse(KafkaCall call, Message message, Class<R> type) {
        if (!(message instanceof ForwardResponse response) || response.getStatus() != CallStatus.ANSWERED)
            return new Outcome.Unknown<>("not the active controller");
        try {
            return new Outcome.Answered<>(call.response(response.getBody(), type));
        } catch (MalformedFrame e) {
            return new Outcome.Unknown<>(e.toString());
        }
    }

    @Override
    public HelloRequest hello() {
        return HelloRequest.newBuilder().setClusterId(self.clusterId()).setNodeId(self.nodeId()).build();
    }

    @Override
    public @Nullable String rejectionReason(String peer, HelloResponse response) {
        reported.update(response);
        return response.getStatus() == CallStatus.ANSWERED ? null : response.getRefusal();
    }

    @Override
    public void close() {
        calls.close();
    }
}

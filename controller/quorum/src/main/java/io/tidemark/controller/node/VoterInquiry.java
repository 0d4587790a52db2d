package io.tidemark.controller.node;

import com.google.protobuf.Message;
import io.tidemark.common.config.Voter;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.membership.VoterChanges;
import io.tidemark.controller.rpc.RpcControllerCalls;
import io.tidemark.controller.rpc.RpcTransport;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a hello to a node that is about to become a voter, over a connection of its own. Confined to the controller's
 * shard.
 */
final class VoterInquiry implements VoterChanges.HelloSender {
    private static final int TIMEOUT_MS = 2_000;

    private final RpcTransport transport;
    private final RpcControllerCalls calls;
    private @Nullable Voter candidate;

    VoterInquiry(Shard shard, RpcTransport transport) {
        this.transport = transport;
        this.calls = new RpcControllerCalls(shard, transport, this::address, TIMEOUT_MS);
    }

    private @Nullable InetSocketAddress address(int nodeId) {
        return candidate == null || candidate.nodeId() != nodeId ? null
                : InetSocketAddress.createUnresolved(candidate.host(), candidate.port());
    }

    @Override
    public void hello(Voter voter, Consumer<Outcome<Message>> callback) {
        calls.disconnect(voter.nodeId());
        candidate = voter;
        calls.call(voter.nodeId(), transport.handshake().hello(), TIMEOUT_MS, outcome -> {
            calls.disconnect(voter.nodeId());
            callback.accept(outcome);
        });
    }
}

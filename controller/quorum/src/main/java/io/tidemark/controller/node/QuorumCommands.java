package io.tidemark.controller.node;

import com.google.protobuf.Message;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.ControllerActivationListener;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.identity.ControllerIdentity;
import io.tidemark.controller.identity.KnownControllers;
import io.tidemark.controller.identity.KnownControllers.ControllerInfo;
import io.tidemark.controller.membership.MemberProgress;
import io.tidemark.controller.membership.QuorumDescription;
import io.tidemark.controller.membership.UnregisterController;
import io.tidemark.controller.membership.VoterChanges;
import io.tidemark.controller.membership.VoterRecords;
import io.tidemark.controller.membership.VoterRegistrar;
import io.tidemark.controller.pull.MetadataPullService;
import io.tidemark.controller.raft.RaftNode;
import io.tidemark.controller.rpc.RpcControllerCalls;
import io.tidemark.controller.rpc.RpcTransport;
import io.tidemark.controller.service.CommandRegistry;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UnregisterControllerRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** The requests about the quorum itself, and the components that handle them. */
final class QuorumCommands {
    private final VoterRegistrar registrar;
    private final VoterChanges changes;
    private final QuorumDescription description;

    QuorumCommands(NodeConfig config, Shard shard, Clock clock, QuorumController active, RaftNode raft,
            MetadataPullService pulls, RpcTransport transport, ControllerIdentity self,
            KnownControllers others) {
        Listener listener = config.listeners().ofControllers().getFirst();
        registrar = new VoterRegistrar(shard, active, raft.members(),
                new VoterRecords(listener.name(), listener.protocol().name),
                known(self, config.asVoter(), others));
        others.setListener(() -> shard.execute(registrar::reconcile));
        changes = new VoterChanges(config.nodeId(), shard, active, raft.quorum(), raft.members(), registrar,
                new VoterInquiry(shard, transport));
        description = new QuorumDescription(config.nodeId(), shard, clock, active, raft.members(),
                () -> observers(pulls));
    }

    private static IntFunction<Optional<ControllerInfo>> known(ControllerIdentity self, Voter address,
            KnownControllers others) {
        return nodeId -> nodeId == self.nodeId()
                ? Optional.of(new ControllerInfo(self.directoryId(), KnownFeatures.ANNOUNCED,
                        Optional.of(address)))
                : others.of(nodeId);
    }

    private static List<MemberProgress> observers(MetadataPullService pulls) {
        return pulls.progress().stream()
                .map(each -> new MemberProgress(each.nodeId(), each.endOffset(),
                        each.lastPullMs(), each.lastCaughtUpMs()))
                .toList();
    }

    /** Keeps the voters in the image up to date. */
    ControllerActivationListener registrar() {
        return registrar;
    }

    CommandRegistry addTo(CommandRegistry commandRegistry) {
        return commandRegistry.serve(ApiKeys.ADD_RAFT_VOTER, AddRaftVoterRequestData.class, changes::add)
                .serve(ApiKeys.REMOVE_RAFT_VOTER, RemoveRaftVoterRequestData.class, changes::remove)
                .decide(ApiKeys.UNREGISTER_CONTROLLER, UnregisterControllerRequestData.class,
                        new UnregisterController())
                .serveVersions(ApiKeys.DESCRIBE_QUORUM, DescribeQuorumRequestData.class,
                        description::describe);
    }

    /**
     * Sends a hello to a node that is about to become a voter, over a connection of its own. Confined to the
     * controller's shard.
     */
    private static final class VoterInquiry implements VoterChanges.HelloSender {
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
}

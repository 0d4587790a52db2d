package io.tidemark.controller.node;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.Voter;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.StopRequest;
import io.tidemark.controller.call.AdaptiveTimeouts;
import io.tidemark.controller.client.BootstrapSearch;
import io.tidemark.controller.client.BootstrapSearch.KnownByAnotherDirectory;
import io.tidemark.controller.client.ReportedVoters;
import io.tidemark.controller.identity.Admission.Verdict;
import io.tidemark.controller.identity.AdmissionRound;
import io.tidemark.controller.identity.ControllerIdentity;
import io.tidemark.controller.identity.IdentityRefused;
import io.tidemark.controller.identity.MissingLogErrors;
import io.tidemark.controller.membership.OwnMembership;
import io.tidemark.controller.rpc.RpcControllerCalls;
import io.tidemark.controller.rpc.RpcTransport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Queries the other voters before a controller without a log joins the quorum. Used by the thread that starts the
 * node.
 */
final class ControllerAdmission {
    /** A voter that lags may still name the former directory after its removal. */
    private static final int MAX_ATTEMPTS = 100;

    private final Shard shard;
    private final Clock clock;
    private final RpcTransport transport;
    private final ControllerIdentity identity;
    private final Voter self;
    private final List<InetSocketAddress> servers;
    private final long rejectionTimeoutMs;
    private final boolean autoJoins;
    private final Supplier<OwnMembership> memberships;
    private final Supplier<MissingLogErrors> missingLog;
    private final ReportedVoters reported = new ReportedVoters();
    private volatile List<Voter> voters;

    /**
     * Creates the admission of one controller.
     *
     * @param config has the voters, including this one, or else the bootstrap servers that are queried for them
     * @param memberships creates what removes the vote of a lost disk
     * @param missingLog searches the log of a node that the cluster knows by another directory
     */
    ControllerAdmission(Shard shard, Clock clock, RpcTransport transport, ControllerIdentity identity,
            NodeConfig config,
            Supplier<OwnMembership> memberships, Supplier<MissingLogErrors> missingLog) {
        this.shard = shard;
        this.clock = clock;
        this.transport = transport;
        this.identity = identity;
        this.self = config.asVoter();
        this.voters = config.voters();
        this.servers = config.bootstrapServers();
        this.rejectionTimeoutMs = config.get(QuorumKeys.INITIAL_BROKER_REGISTRATION_TIMEOUT_MS);
        this.autoJoins = config.get(QuorumKeys.CONTROLLER_QUORUM_AUTO_JOIN_ENABLE);
        this.memberships = memberships;
        this.missingLog = missingLog;
    }

    /** The voters that form the cluster; empty when they are not known or not needed. Safe on any thread. */
    List<Voter> voters() {
        return voters;
    }

    /**
     * Blocks until the other voters have identified this node, without a time limit, or until the node is stopped.
     *
     * @return the voters to form a cluster with; empty when a cluster exists, which this node joins later
     * @throws IdentityRefused when the cluster knows this node by another directory, whose vote must stay
     */
    List<Voter> firstVoters(StopRequest stop)
            throws IOException, IdentityRefused {
        for (int attempt = 1;; attempt++) {
            try {
                return admit(stop);
            } catch (KnownByAnotherDirectory e) {
                MissingLogErrors errors = missingLog.get();
                if (!autoJoins || attempt == MAX_ATTEMPTS || errors.ofLogElsewhere().isPresent())
                    throw errors.ofVoter(e.known());
                await(memberships.get().vacate(), stop);
            }
        }
    }

    private List<Voter> admit(StopRequest stop) throws IOException, IdentityRefused {
        if (voters.isEmpty())
            voters = findVoters(stop);
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        shard.execute(() -> queryVoters(verdict));
        return switch (await(verdict, stop)) {
            case Verdict.FormCluster() -> voters;
            case Verdict.JoinAsObserver(String clusterId) -> onJoining(clusterId);
            case Verdict.LogMissing(Uuid known) -> throw new KnownByAnotherDirectory(known);
            case Verdict.Refused(String why) -> throw new IdentityRefused(why);
            case Verdict.Unknown() -> throw new IllegalStateException("no verdict");
        };
    }

    private List<Voter> onJoining(String clusterId) throws IOException {
        identity.onJoining(clusterId);
        return List.of();
    }

    private List<Voter> findVoters(StopRequest stop) throws IdentityRefused {
        RpcControllerCalls calls = new RpcControllerCalls(shard, transport,
                number -> BootstrapSearch.address(servers, number), RpcControllerCalls.CONNECT_TIMEOUT_MS);
        CompletableFuture<List<Voter>> findVoters = BootstrapSearch
                .ofController(shard,
                        new AdaptiveTimeouts(calls, clock, transport.peers().roundTrips()::congestionMs),
                        servers,
                        transport.handshake()::hello, identity.nodeId(),
                        rejectionTimeoutMs)
                .begin();
        try {
            return requireOwnAddress(await(findVoters, stop));
        } finally {
            shard.execute(calls::close);
        }
    }

    private <T> T await(CompletableFuture<T> reported, StopRequest stop) throws IdentityRefused {
        try {
            return stop.await(reported);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof KnownByAnotherDirectory another)
                throw another;
            throw new IdentityRefused(String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IdentityRefused("Interrupted while contacting the other controllers.");
        }
    }

    /** Requires that the founders of a quorum agree on their addresses, which become their names in raft. */
    private List<Voter> requireOwnAddress(List<Voter> reported) throws IdentityRefused {
        for (Voter each : reported) {
            if (each.nodeId() == self.nodeId() && !each.equals(self))
                throw new IdentityRefused(
                        "Controller %d is called %s by others, but is %s to itself: give its %s"
                                .formatted(self.nodeId(), each, self,
                                        "CONTROLLER listener that name, in listeners or in advertised.listeners."));
        }
        return reported;
    }

    private void queryVoters(CompletableFuture<Verdict> result) {
        RpcControllerCalls calls = new RpcControllerCalls(shard, transport, this::address,
                RpcControllerCalls.CONNECT_TIMEOUT_MS);
        Set<Integer> ids = voters.stream().map(Voter::nodeId).collect(Collectors.toSet());
        AdmissionRound rounds = new AdmissionRound(shard,
                new AdaptiveTimeouts(calls, clock, transport.peers().roundTrips()::congestionMs),
                transport.handshake(), identity, ids,
                reported, verdict -> {
                    calls.close();
                    result.complete(verdict);
                });
        if (autoJoins)
            rounds.requireAllToForm();
        rounds.begin();
    }

    private @Nullable InetSocketAddress address(int nodeId) {
        InetSocketAddress address = reported.addresses().get(nodeId);
        return address != null ? address : voters.stream().filter(each -> each.nodeId() == nodeId).findFirst()
                .map(each -> InetSocketAddress.createUnresolved(each.host(), each.port())).orElse(null);
    }
}

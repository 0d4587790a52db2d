package io.tidemark.controller.identity;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumImage;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.client.AddressRotation;
import io.tidemark.controller.client.ReportedVoters;
import io.tidemark.controller.rpc.VoterRoutes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a controller finds the other voters. It tries these addresses in turn, until the voter responds:
 *
 * <ol>
 *   <li>the one that the voter has advertised in a hello;
 *   <li>the stored ones: that in the metadata, and the voter's {@linkplain RaftNames name};
 *   <li>the one in {@code controller.quorum.voters};
 *   <li>those that other controllers have reported.
 * </ol>
 *
 * <p>A controller that has moved itself skips the stored addresses of the voters in its file. It may run on a copy of
 * a disk, and the original cluster may still be at those addresses. Safe on any thread.
 */
public final class ControllerAddresses implements VoterRoutes {
    private record Advertised(Voter name, Voter address) {}

    private static final Logger LOG = LoggerFactory.getLogger(ControllerAddresses.class);

    private final Voter self;
    private final Map<Integer, Voter> fileVoters;
    private final RaftNames names = new RaftNames();
    private final AddressRotation<Voter> rotation = new AddressRotation<>();
    private final Map<Integer, Advertised> advertised = new ConcurrentHashMap<>();
    private final Map<Integer, HelloResponse> connected = new ConcurrentHashMap<>();
    /** By the controller that has reported them. */
    private final Map<Integer, Map<Integer, Voter>> reported = new ConcurrentHashMap<>();
    private volatile QuorumImage stored = ClusterImage.EMPTY.quorum();

    /**
     * Creates the addresses of a controller whose raft node has not started.
     *
     * @param self this controller, with the address that it advertises
     * @param fileVoters {@code controller.quorum.voters}
     */
    public ControllerAddresses(Voter self, List<Voter> fileVoters) {
        this.self = self;
        this.fileVoters = byId(fileVoters);
    }

    private static Map<Integer, Voter> byId(List<Voter> voters) {
        return voters.stream()
                .collect(Collectors.toUnmodifiableMap(Voter::nodeId, each -> each, (first, _) -> first));
    }

    /** This controller, with the address that it advertises. */
    Voter self() {
        return self;
    }

    public RaftNames names() {
        return names;
    }

    /**
     * Determines this node's name in raft; called once, before the raft node starts.
     *
     * @param configuration the stored one, or that of the founders; empty for a new node of an existing quorum
     */
    public Voter chooseOwnName(List<Voter> configuration) {
        Voter name = names.chooseOwn(self, configuration, this::isElsewhere);
        if (RaftNames.isAddress(name) && !name.equals(self))
            LOG.info("This controller joined the quorum as {}, and now advertises {}", name, self);
        return name;
    }

    /** Warns if the stored configuration has only this voter, as after a start with the file of a single node. */
    public void warnIfAlone(List<Voter> configuration) {
        if (fileVoters.size() > 1 && configuration.size() == 1
                && configuration.getFirst().nodeId() == self.nodeId())
            LOG.warn(
                    "controller.quorum.voters names {} voters, but this node is the only voter of the cluster"
                            + " in its directories. Add the others with 'tidemark quorum add'. A new cluster,"
                            + " without this data, needs other directories",
                    fileVoters.size());
    }

    /** Until a voter has advertised its address here, the other controllers are more up to date than its name. */
    private boolean isElsewhere(Voter name) {
        return !advertisedAddress(name)
                .orElseGet(() -> reportedAddresses(name.nodeId()).findFirst().orElse(name))
                .equals(name);
    }

    /** Called with the newest metadata. */
    public void onImage(ClusterImage image) {
        stored = image.quorum();
    }

    /** Called when a controller has sent its name and its address. */
    void onAdvertised(Voter name, Voter address) {
        int nodeId = name.nodeId();
        if (nodeId == self.nodeId()
                || (advertised.size() >= ReportedVoters.MAX_VOTERS && !advertised.containsKey(nodeId)))
            return;
        Advertised now = new Advertised(name, address);
        if (!now.equals(advertised.put(nodeId, now)) && !address.equals(name))
            LOG.info("Controller {} advertises {}", nodeId, address);
        if (!connected.containsKey(nodeId))
            rotation.reset(nodeId);
    }

    /** Called with the addresses at which another controller expects the voters. */
    void onReported(int reporter, List<Voter> voters) {
        if (reported.size() < ReportedVoters.MAX_VOTERS || reported.containsKey(reporter))
            reported.put(reporter, byId(voters));
    }

    private Stream<Voter> reportedAddresses(int nodeId) {
        return reported.values().stream().flatMap(voters -> Stream.ofNullable(voters.get(nodeId)));
    }

    /** The most likely address of the voter with a name. */
    public Voter addressOf(Voter name) {
        return name.nodeId() == self.nodeId() ? self : candidates(name).stream().findFirst().orElse(name);
    }

    /** The hello of a voter to which raft has an open connection. */
    Optional<HelloResponse> connectedPeer(int nodeId) {
        return Optional.ofNullable(connected.get(nodeId));
    }

    /** Whether this node has a configuration, but is not connected to a majority of it, itself included. */
    boolean lacksMajority() {
        List<Voter> voters = names.configured();
        return !voters.isEmpty() && voters.size() / 2 >= voters.stream().map(Voter::nodeId)
                .filter(each -> each == self.nodeId() || connected.containsKey(each)).count();
    }

    private List<Voter> candidates(Voter name) {
        int nodeId = name.nodeId();
        Set<Voter> found = new LinkedHashSet<>();
        advertisedAddress(name).ifPresent(found::add);
        if (!fileVoters.containsKey(nodeId) || names.own().filter(self::equals).isPresent()) {
            storedAddress(nodeId).ifPresent(found::add);
            Optional.of(name).filter(RaftNames::isAddress).ifPresent(found::add);
        }
        Optional.ofNullable(fileVoters.get(nodeId)).ifPresent(found::add);
        reportedAddresses(nodeId).forEach(found::add);
        return List.copyOf(found);
    }

    private Optional<Voter> advertisedAddress(Voter name) {
        return Optional.ofNullable(advertised.get(name.nodeId())).filter(each -> each.name.equals(name))
                .map(Advertised::address);
    }

    private Optional<Voter> storedAddress(int nodeId) {
        return Optional.ofNullable(stored.voter(nodeId))
                .flatMap(each -> each.getListenersList().stream().findFirst())
                .map(each -> new Voter(nodeId, each.getHost(), each.getPort()));
    }

    /** A node that is being added, or the leader of such a node, is known only from its hello. */
    @Override
    public Route to(Endpoint endpoint) {
        Optional<Voter> name = Stream
                .concat(names.configured().stream(), advertised.values().stream().map(Advertised::name))
                .filter(each -> endpoint(each).equals(endpoint)).findFirst();
        return name.<Route>map(this::to).orElseGet(() -> BY_NAME.to(endpoint));
    }

    private Route to(Voter name) {
        return new Attempt(name, rotation.next(name.nodeId(), candidates(name)).orElse(name));
    }

    private static Endpoint endpoint(Voter voter) {
        return new Endpoint(voter.host(), voter.port());
    }

    private final class Attempt implements Route {
        private final Voter name;
        private final Voter address;
        private volatile HelloResponse hello = HelloResponse.getDefaultInstance();

        Attempt(Voter name, Voter address) {
            this.name = name;
            this.address = address;
        }

        @Override
        public Endpoint address() {
            return endpoint(address);
        }

        /**
         * The node id alone does not decide: a voter may have been replaced by another one at the same address, and
         * this node's configuration may not show that yet.
         */
        @Override
        public boolean leadsTo(HelloResponse peer) {
            if (peer.hasRaftName())
                return VoterMessages.toVoter(peer.getRaftName())
                        .filter(each -> endpoint(each).equals(endpoint(name))).isPresent();
            return peer.getNodeId() == name.nodeId();
        }

        @Override
        public void onConnected(HelloResponse peer) {
            hello = peer;
            connected.put(peer.getNodeId(), peer);
        }

        @Override
        public void onClosed() {
            connected.remove(hello.getNodeId(), hello);
        }

        @Override
        public void onFailed() {
            rotation.onFailed(name.nodeId(), address);
        }
    }
}

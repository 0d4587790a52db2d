package io.tidemark.controller.client;

import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.QuorumImage;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.metadata.record.VoterAdded;
import io.tidemark.controller.call.ControllerLocator;
import io.tidemark.controller.call.HelloResponse;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of the controllers, from three sources: the node's configuration file, the metadata, and the voters
 * that a controller names in its response to a hello. Where they differ on an address, the source with the later epoch
 * wins, and the file comes last. The others are tried when that address fails.
 * Controllers that only the file names are queried as well, because this node's
 * metadata may be outdated; they may respond that they are not active. Modified by one thread; may be read by any.
 */
public final class VoterAddresses implements ControllerLocator {
    private final Set<String> listenerNames;
    private final List<InetSocketAddress> servers;
    private final AddressRotation<InetSocketAddress> rotation = new AddressRotation<>();
    private final ReportedVoters helloVoters = new ReportedVoters();
    private volatile Map<Integer, InetSocketAddress> fileVoters = Map.of();
    private volatile Map<Integer, InetSocketAddress> metadataVoters = Map.of();
    private volatile int metadataEpoch;
    private volatile Map<Integer, List<InetSocketAddress>> known = Map.of();

    /**
     * Creates the book with the addresses of the configuration file.
     *
     * @param voters controller.quorum.voters
     * @param servers controller.quorum.bootstrap.servers, where the voters are not given
     * @param listenerNames controller.listener.names
     */
    public VoterAddresses(List<Voter> voters, List<InetSocketAddress> servers, List<String> listenerNames) {
        this.servers = List.copyOf(servers);
        this.listenerNames = Set.copyOf(listenerNames);
        setBootstrapVoters(voters);
    }

    /** Sets the voters that a bootstrap server has named, in place of the file's. */
    public void setBootstrapVoters(List<Voter> voters) {
        Map<Integer, InetSocketAddress> addresses = new HashMap<>();
        for (Voter each : voters)
            addresses.put(each.nodeId(), InetSocketAddress.createUnresolved(each.host(), each.port()));
        fileVoters = Map.copyOf(addresses);
        combine();
    }

    /** The bootstrap servers of the file. */
    public List<InetSocketAddress> servers() {
        return servers;
    }

    /** Sets the voters of the metadata, as of its latest epoch. */
    void update(QuorumImage quorum, int epoch) {
        Map<Integer, InetSocketAddress> addresses = new HashMap<>();
        for (VoterAdded each : quorum.voters().values()) {
            Listener listener = listener(each);
            if (listener != null)
                addresses.put(each.getVoterId(),
                        InetSocketAddress.createUnresolved(listener.getHost(), listener.getPort()));
        }
        metadataVoters = Map.copyOf(addresses);
        metadataEpoch = epoch;
        combine();
    }

    /**
     * Updates the addresses from a controller's response to a hello, which may name voters.
     *
     * @return whether the known voters have changed
     */
    boolean update(HelloResponse response) {
        if (!helloVoters.update(response))
            return false;
        combine();
        return true;
    }

    private void combine() {
        boolean helloIsNewer = helloVoters.epoch() > metadataEpoch;
        Map<Integer, InetSocketAddress> reported = helloVoters.addresses();
        known = Stream
                .of(helloIsNewer ? reported : metadataVoters, helloIsNewer ? metadataVoters : reported,
                        fileVoters)
                .flatMap(source -> source.entrySet().stream())
                .collect(Collectors.groupingBy(Map.Entry::getKey,
                        Collectors.mapping(Map.Entry::getValue, Collectors.toUnmodifiableList())));
    }

    private @Nullable Listener listener(VoterAdded voter) {
        return voter.getListenersList()
                .stream()
                .filter(each -> listenerNames.contains(each.getName()))
                .findFirst()
                .orElse(voter.getListenersCount() == 0 ? null : voter.getListeners(0));
    }

    /** The node ids of all known controllers. */
    public Set<Integer> ids() {
        return new TreeSet<>(known.keySet());
    }

    /**
     * The unresolved address of a controller, or of a bootstrap server by its negative number; null if it is unknown.
     */
    @Override
    public @Nullable InetSocketAddress address(int nodeId) {
        return nodeId < 0 ? BootstrapSearch.address(servers, nodeId)
                : rotation.next(nodeId, known.getOrDefault(nodeId, List.of())).orElse(null);
    }

    @Override
    public void onUnreachable(int nodeId, InetSocketAddress address) {
        if (nodeId >= 0)
            rotation.onFailed(nodeId, address);
    }
}

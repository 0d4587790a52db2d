package io.tidemark.controller.identity;

import io.tidemark.common.config.Voter;
import io.tidemark.controller.rpc.VoterRoutes;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The names of the voters in raft's configuration. JRaft identifies a voter by host, port and node id, in its log, its
 * snapshots and its votes. A name is the address that the voter had when it joined, and it never changes: where the
 * voter is now is up to {@link ControllerAddresses}. Safe on any thread.
 */
public final class RaftNames {
    private volatile @Nullable Voter own;
    private volatile List<Voter> configured = List.of();

    /** The configuration of the controller that last reported one. */
    private volatile List<Voter> reported = List.of();

    /** This node's name; empty until its raft node starts. */
    Optional<Voter> own() {
        return Optional.ofNullable(own);
    }

    /** The voters in this node's newest configuration. */
    public List<Voter> configured() {
        return configured;
    }

    /** The name of a voter of that configuration. */
    Optional<Voter> of(int nodeId) {
        return find(configured, nodeId);
    }

    /** Called with each configuration that raft commits. */
    public void onConfiguration(List<Voter> names) {
        configured = List.copyOf(names);
    }

    /** Called with the configuration of another controller; empty if it has none. */
    void onReported(List<Voter> names) {
        if (!names.isEmpty())
            reported = List.copyOf(names);
    }

    /** The names of the voters that form a quorum: those that a voter which started earlier gave them, if any. */
    public List<Voter> ofFounders(List<Voter> voters) {
        return voters.stream().map(each -> find(reported, each.nodeId()).orElseGet(() -> newName(each)))
                .toList();
    }

    /**
     * Determines this node's name: the one that the quorum has for it, or else its address.
     *
     * @param configuration the stored one, or that of the founders; empty for a new node of an existing quorum
     * @param hasMoved whether the voter with a name is at another address, which a new node may then have
     */
    Voter chooseOwn(Voter self, List<Voter> configuration, Predicate<Voter> hasMoved) {
        List<Voter> known = configuration.isEmpty() ? reported : configuration;
        // A founder that starts late has no configuration yet, but must connect to the others to advertise its address.
        onConfiguration(find(known, self.nodeId()).isPresent() ? known : configuration);
        boolean isTaken = known.stream().anyMatch(each -> isSameEndpoint(each, self) && hasMoved.test(each));
        Voter name = find(known, self.nodeId())
                .orElseGet(() -> isTaken ? withoutAddress(self) : newName(self));
        own = name;
        return name;
    }

    /** JRaft cannot parse an IPv6 address. */
    private static Voter newName(Voter voter) {
        return voter.host().contains(":") ? withoutAddress(voter) : voter;
    }

    private static Voter withoutAddress(Voter voter) {
        return new Voter(voter.nodeId(), "voter-" + voter.nodeId() + VoterRoutes.NO_ADDRESS, voter.port());
    }

    /** Whether a name was the voter's address once. */
    static boolean isAddress(Voter name) {
        return !name.host().endsWith(VoterRoutes.NO_ADDRESS);
    }

    private static boolean isSameEndpoint(Voter one, Voter other) {
        return one.host().equals(other.host()) && one.port() == other.port();
    }

    private static Optional<Voter> find(List<Voter> names, int nodeId) {
        return names.stream().filter(each -> each.nodeId() == nodeId).findFirst();
    }
}

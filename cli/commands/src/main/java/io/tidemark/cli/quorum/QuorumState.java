package io.tidemark.cli.quorum;

import io.tidemark.common.admin.CommandException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Uuid;

/**
 * The controllers, from the leader's view.
 *
 * @param leader the node id of the active controller
 * @param members voters first, then observers, each ordered by id
 */
record QuorumState(int leader, long epoch, long highWatermark, List<Member> members) {
    /** A voter that the leader has not been in contact with for longer counts as failed. */
    static final long CONTACT_MS = 5_000;

    /** The same for an observer, whose requests wait up to eight seconds for new entries. */
    private static final long OBSERVER_CONTACT_MS = 10_000;

    /**
     * A node that follows the metadata.
     *
     * @param lag how many entries it lacks
     * @param silentMs the time since its last contact with the leader; empty if there was none
     * @param directoryId the directory that its vote belongs to; {@link Uuid#ZERO_UUID} if that is not known
     * @param address where other controllers reach it; empty if that is not known
     */
    record Member(int id, boolean isVoter, long lag, OptionalLong silentMs, Uuid directoryId,
            String address) {
        boolean isInContact() {
            return silentMs.isPresent()
                    && silentMs.getAsLong() <= (isVoter ? CONTACT_MS : OBSERVER_CONTACT_MS);
        }
    }

    QuorumState {
        members = List.copyOf(members);
    }

    static QuorumState of(QuorumInfo quorum) {
        long leaderMs = quorum.voters().stream().filter(each -> each.replicaId() == quorum.leaderId())
                .mapToLong(each -> each.lastFetchTimestamp().orElse(0)).max().orElse(0);
        long end = quorum.voters().stream().mapToLong(ReplicaState::logEndOffset).max().orElse(0);
        List<Member> members = new ArrayList<>();
        quorum.voters().stream().sorted(Comparator.comparingInt(ReplicaState::replicaId))
                .forEach(each -> members.add(member(quorum, each, true, end, leaderMs)));
        quorum.observers().stream().sorted(Comparator.comparingInt(ReplicaState::replicaId))
                .forEach(each -> members.add(member(quorum, each, false, end, leaderMs)));
        return new QuorumState(quorum.leaderId(), quorum.leaderEpoch(), quorum.highWatermark(), members);
    }

    /** The times are those of the leader's clock, so the leader's own last contact stands for now. */
    private static Member member(QuorumInfo quorum, ReplicaState state, boolean isVoter, long end,
            long leaderMs) {
        QuorumInfo.Node node = quorum.nodes().get(state.replicaId());
        String address = node == null || !isVoter ? ""
                : node.endpoints().stream().map(QuorumState::text).collect(Collectors.joining(","));
        OptionalLong contact = state.lastFetchTimestamp();
        return new Member(state.replicaId(), isVoter, Math.max(0, end - Math.max(0, state.logEndOffset())),
                contact.isEmpty() ? contact : OptionalLong.of(Math.max(0, leaderMs - contact.getAsLong())),
                state.replicaDirectoryId(), address);
    }

    private static String text(RaftVoterEndpoint endpoint) {
        return endpoint.host() + ":" + endpoint.port();
    }

    List<Member> voters() {
        return members.stream().filter(Member::isVoter).toList();
    }

    Optional<Member> voter(int id) {
        return voters().stream().filter(each -> each.id() == id).findFirst();
    }

    /** How many of a number of voters have to agree. */
    static int majority(int voters) {
        return voters / 2 + 1;
    }

    int inContact() {
        return (int) voters().stream().filter(Member::isInContact).count();
    }

    /** How many more voters may fail before nothing can be decided. */
    int mayFail() {
        return Math.max(0, inContact() - majority(voters().size()));
    }

    /** Checks that the remaining voters can go on without one. */
    void requireMajorityWithout(Member voter) throws CommandException {
        int remaining = voters().size() - 1;
        if (remaining == 0)
            throw new CommandException("Controller " + voter.id()
                    + " is the only voter; add another one first, with 'tidemark quorum add'");
        int inContact = inContact() - (voter.isInContact() ? 1 : 0);
        if (inContact < majority(remaining))
            throw new CommandException(
                    "Without controller %d only %d of %d voters would be in contact, and %d have to agree; start %s first"
                            .formatted(voter.id(), inContact, remaining, majority(remaining), absent(voter)));
    }

    private String absent(Member except) {
        return voters().stream().filter(each -> !each.isInContact() && each.id() != except.id())
                .map(each -> "controller " + each.id()).collect(Collectors.joining(" and "));
    }

    /** What a number of voters means for failures. */
    static String tolerance(int voters) {
        return "%d voter%s, of which %d must agree: %d may fail".formatted(voters, voters == 1 ? "" : "s",
                majority(voters), voters - majority(voters));
    }
}

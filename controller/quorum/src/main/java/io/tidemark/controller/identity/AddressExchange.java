package io.tidemark.controller.identity;

import io.tidemark.common.config.Voter;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.DirectoryId;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.VoterAddress;
import io.tidemark.controller.rpc.Handshake;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges names and addresses in the hellos between controllers, in both directions. A voter that has moved connects
 * to the others, and they learn its address that way.
 *
 * <p>A voter is refused while a process with the same directory id is connected at another address: one of them runs
 * on a copy of the disk, and together they could vote twice. Safe on any thread.
 */
public final class AddressExchange implements Handshake {
    private final Handshake handshake;
    private final ControllerAddresses addresses;
    private final RaftNames names;

    /** Adds the exchange to a handshake that checks the identities. */
    public AddressExchange(Handshake handshake, ControllerAddresses addresses) {
        this.handshake = handshake;
        this.addresses = addresses;
        this.names = addresses.names();
    }

    @Override
    public HelloRequest hello() {
        HelloRequest.Builder hello = handshake.hello().toBuilder()
                .setAddress(VoterMessages.of(addresses.self()));
        names.own().map(VoterMessages::of).ifPresent(hello::setRaftName);
        return hello.build();
    }

    @Override
    public @Nullable String rejectionReason(String peer, HelloResponse response) {
        String objection = handshake.rejectionReason(peer, response);
        if (objection != null)
            return objection;
        Optional<String> duplicate = duplicate(response.getAddress(), response.getDirectoryId());
        if (duplicate.isPresent())
            return duplicate.get();
        onAdvertised(response.getRaftName(), response.getAddress());
        addresses.onReported(response.getNodeId(), VoterMessages.toVoters(response.getVotersList()));
        names.onReported(VoterMessages.toVoters(response.getRaftNamesList()));
        return null;
    }

    /**
     * Takes the caller's address from its hello, and completes the response.
     *
     * @param response that of {@link HelloHandler}
     */
    public HelloResponse respond(HelloRequest hello, HelloResponse response) {
        if (response.getStatus() != CallStatus.ANSWERED)
            return response;
        HelloResponse.Builder complete = response.toBuilder().clearVoters();
        Optional<String> duplicate = duplicate(hello.getAddress(), hello.getDirectoryId());
        if (duplicate.isPresent())
            return complete.setStatus(CallStatus.REFUSED).setRefusal(duplicate.get()).build();
        onAdvertised(hello.getRaftName(), hello.getAddress());
        names.own().map(VoterMessages::of).ifPresent(complete::setRaftName);
        names.configured().forEach(each -> complete.addRaftNames(VoterMessages.of(each)));
        current(response.getVotersList()).forEach(complete::addVoters);
        return complete.setAddress(VoterMessages.of(addresses.self())).build();
    }

    /** The voters to list while the metadata has none: those of raft's configuration, or else the given ones. */
    public List<Voter> votersOr(List<Voter> firstVoters) {
        List<Voter> configured = names.configured();
        return configured.isEmpty() ? firstVoters : configured;
    }

    /** The voters at their newest addresses, which the metadata gets only once there is an active controller. */
    private List<VoterAddress> current(List<VoterAddress> listed) {
        return listed.stream()
                .map(each -> names.of(each.getNodeId()).map(addresses::addressOf).map(VoterMessages::of)
                        .orElse(each))
                .toList();
    }

    /** A controller without a name has not been admitted yet, and must not attract the connections to a voter. */
    private void onAdvertised(VoterAddress name, VoterAddress address) {
        VoterMessages.toVoter(name).ifPresent(named -> VoterMessages.toVoter(address)
                .filter(each -> each.nodeId() == named.nodeId())
                .ifPresent(each -> addresses.onAdvertised(named, each)));
    }

    /** Describes the conflict if the same controller is running at another address. */
    private Optional<String> duplicate(VoterAddress address, DirectoryId directory) {
        return VoterMessages.toVoter(address).flatMap(peer -> running(peer.nodeId(), directory)
                .filter(other -> !other.equals(peer))
                .map(other -> ("Controller %s has the same metadata directory as %s, which is running: one uses a"
                        + " copy of the other's disk. Stop one of them.").formatted(peer, other)));
    }

    private Optional<Voter> running(int nodeId, DirectoryId directory) {
        if (nodeId == addresses.self().nodeId())
            return Optional.of(addresses.self())
                    .filter(_ -> handshake.hello().getDirectoryId().equals(directory));
        return addresses.connectedPeer(nodeId).filter(each -> each.getDirectoryId().equals(directory))
                .flatMap(each -> VoterMessages.toVoter(each.getAddress()));
    }
}

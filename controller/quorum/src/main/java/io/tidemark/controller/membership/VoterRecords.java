package io.tidemark.controller.membership;

import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.metadata.record.VoterAdded;
import io.tidemark.common.metadata.record.VoterRemoved;
import io.tidemark.controller.identity.KnownControllers.ControllerInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Creates the records that bring the voters in the image into line with raft's configuration. If this was interrupted,
 * the next active controller does it.
 *
 * @param listenerName the name of the listener on which voters are reached
 * @param securityProtocol the security protocol of that listener
 */
public record VoterRecords(String listenerName, String securityProtocol) {
    /**
     * Returns the missing records: an event for each voter that the image does not have, or has with another address or
     * other features, and for each that is no voter any more. A voter whose directory id is not known yet is left out,
     * and so is one with another directory id than in the image: it has to be removed first.
     *
     * @param voters the names of the voters in raft's configuration
     * @param known returns what a node has reported about itself, by its id, where that is known
     */
    public List<MetadataRecord> missing(ClusterImage image, List<Voter> voters,
            IntFunction<Optional<ControllerInfo>> known) {
        List<MetadataRecord> records = new ArrayList<>();
        for (Voter voter : voters) {
            Optional<VoterAdded> event = known.apply(voter.nodeId()).map(node -> event(voter, node));
            if (event.isPresent() && differs(image.quorum().voter(voter.nodeId()), event.get()))
                records.add(MetadataRecord.newBuilder().setVoterAdded(event.get()).build());
        }
        Set<Integer> ids = voters.stream().map(Voter::nodeId).collect(Collectors.toSet());
        for (VoterAdded voted : image.quorum().voters().values()) {
            if (!ids.contains(voted.getVoterId()))
                records.add(removed(voted));
        }
        return records;
    }

    private static boolean differs(@Nullable VoterAdded known, VoterAdded event) {
        return known == null || (known.getDirectoryId().equals(event.getDirectoryId())
                && !(known.getListenersList().equals(event.getListenersList())
                        && known.getFeaturesList().equals(event.getFeaturesList())));
    }

    /** Creates the event for a new voter. */
    VoterAdded event(Voter voter, ControllerInfo node) {
        Voter address = node.address().orElse(voter);
        return VoterAdded.newBuilder().setVoterId(voter.nodeId())
                .setDirectoryId(UuidValues.of(node.directoryId()))
                .addListeners(Listener.newBuilder().setName(listenerName).setHost(address.host())
                        .setPort(address.port()).setSecurityProtocol(securityProtocol))
                .addAllFeatures(node.features()).build();
    }

    private static MetadataRecord removed(VoterAdded known) {
        return MetadataRecord.newBuilder().setVoterRemoved(VoterRemoved.newBuilder()
                .setVoterId(known.getVoterId()).setDirectoryId(known.getDirectoryId())).build();
    }
}

package io.tidemark.controller.identity;

import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.NodeRevision;
import io.tidemark.common.metadata.record.SupportedFeature;
import io.tidemark.controller.call.ActiveController;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.DirectoryIds;
import io.tidemark.controller.call.FeatureRange;
import io.tidemark.controller.call.FeatureRanges;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;

/**
 * Handles hellos. Refuses a node of another cluster, a controller whose release is too old, and a voter
 * whose directory is not the one that the cluster knows: it has lost its votes and could vote twice.
 * All other nodes get the list of voters. Stateless.
 *
 * @param firstVoters the voters until the metadata contains them; empty when they are not known
 */
public record HelloHandler(ControllerIdentity self, Supplier<List<Voter>> firstVoters) {
    /**
     * Returns the response to a hello.
     *
     * @param committed the latest committed image of this node
     * @param active the active controller that this node knows
     */
    public HelloResponse handle(HelloRequest hello, ClusterImage committed, ActiveController active) {
        Uuid known = DirectoryIds.knownTo(committed, hello.getNodeId());
        String refusal = refusal(hello, committed);
        HelloResponse.Builder response = HelloResponse.newBuilder()
                .setStatus(refusal.isEmpty() ? CallStatus.ANSWERED : CallStatus.REFUSED).setRefusal(refusal)
                .setClusterId(self.clusterId()).setNodeId(self.nodeId())
                .setDirectoryId(DirectoryIds.of(self.directoryId()))
                .setKnownDirectoryId(DirectoryIds.of(known)).setActiveController(active)
                .setMetadataEndOffset(committed.endOffset()).setRecoveryId(self.recoveryId())
                .addAllFeatures(FeatureRanges.ANNOUNCED);
        if (refusal.isEmpty())
            voters(committed).forEach(each -> response.addVoters(VoterMessages.of(each)));
        return response.build();
    }

    private List<Voter> voters(ClusterImage committed) {
        List<Voter> known = committed.quorum().voters().values().stream()
                .filter(each -> each.getListenersCount() > 0)
                .map(each -> new Voter(each.getVoterId(), each.getListeners(0).getHost(),
                        each.getListeners(0).getPort()))
                .toList();
        return known.isEmpty() ? firstVoters.get() : known;
    }

    /** The reason to refuse a hello; empty if it is accepted. */
    private String refusal(HelloRequest hello, ClusterImage committed) {
        if (differ(hello.getClusterId(), self.clusterId()))
            return "Node %d belongs to cluster %s, but controller %d to cluster %s: correct the addresses in %s, or"
                    .formatted(hello.getNodeId(), hello.getClusterId(), self.nodeId(), self.clusterId(),
                            "controller.quorum.voters")
                    + " use the directories of that cluster.";
        if (differ(hello.getAdoptionId(), self.adoptionId()))
            return "Controllers %d and %d were adopted from different reports: run 'tidemark adopt' again with the same ones."
                    .formatted(hello.getNodeId(), self.nodeId());
        Uuid directory = DirectoryIds.toUuid(hello.getDirectoryId());
        if (directory.equals(Uuid.ZERO_UUID))
            return "";
        Optional<String> otherQuorum = otherQuorum(self, hello.getNodeId(), hello.getClusterId(),
                hello.getRecoveryId());
        if (otherQuorum.isPresent())
            return otherQuorum.get();
        if (hello.getNodeId() == self.nodeId() && !directory.equals(self.directoryId()))
            return "Node %d is controller %s here: give the other one a node.id of its own."
                    .formatted(hello.getNodeId(), self.directoryId());
        if (!DirectoryIds.isForeignTo(committed, hello.getNodeId(), hello.getDirectoryId(),
                hello.getMetadataEndOffset()))
            return outdated(hello.getNodeId(), hello.getFeaturesList(), committed).orElse("");
        return lostDirectory(hello.getNodeId(), DirectoryIds.knownTo(committed, hello.getNodeId()),
                directory);
    }

    /** The refusal of a controller whose release is too old for this node, or for the metadata. */
    static Optional<String> outdated(int nodeId, List<FeatureRange> announced, ClusterImage committed) {
        List<SupportedFeature> features = FeatureRanges.toFeatures(announced);
        return NodeRevision.refusal(nodeId, features)
                .or(() -> KnownFeatures.refusalOfController(nodeId, features, committed));
    }

    /** The refusal of a controller whose log has another history; one without a cluster id has no log yet. */
    static Optional<String> otherQuorum(ControllerIdentity self, int nodeId, String clusterId,
            long recoveryId) {
        if (clusterId.isEmpty() || self.clusterId().isEmpty() || recoveryId == self.recoveryId())
            return Optional.empty();
        return Optional
                .of(("Controller %d belongs to a former quorum, which recovery %d has replaced: stop it, move"
                        + " its __cluster_metadata-0 out of its directories, run 'tidemark quorum remove' if it is"
                        + " still a voter, start it, and run 'tidemark quorum add'.")
                        .formatted(recoveryId < self.recoveryId() ? nodeId : self.nodeId(),
                                Math.max(recoveryId, self.recoveryId())));
    }

    private static boolean differ(String id, String own) {
        return !id.isEmpty() && !own.isEmpty() && !id.equals(own);
    }

    /** The refusal of a voter with another directory. */
    static String lostDirectory(int nodeId, Uuid known, Uuid directory) {
        return ("Voter %d is registered with the metadata directory %s, but it presents %s, and might"
                + " vote twice: start it ")
                .formatted(nodeId, known, directory)
                + "with the directory that it had. Only if that is gone for good: Remove voter %d with directory %s "
                        .formatted(nodeId, known)
                + "from the quorum, then add it again.";
    }
}

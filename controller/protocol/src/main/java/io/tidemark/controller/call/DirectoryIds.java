package io.tidemark.controller.call;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.metadata.record.VoterAdded;
import org.apache.kafka.common.Uuid;

/** Converts directory ids to and from their protobuf form; {@link Uuid#ZERO_UUID} stands for none. */
public final class DirectoryIds {
    private DirectoryIds() {}

    public static DirectoryId of(Uuid id) {
        return DirectoryId.newBuilder().setHigh(id.getMostSignificantBits())
                .setLow(id.getLeastSignificantBits()).build();
    }

    public static Uuid toUuid(DirectoryId id) {
        return new Uuid(id.getHigh(), id.getLow());
    }

    /**
     * Whether a controller presents another directory than the one with its votes: a new disk, or one that was replaced
     * and has come back. An image cannot judge a controller with newer metadata, since it may lack the replacement.
     *
     * @param endOffset that of the controller's committed metadata
     */
    public static boolean isForeignTo(ClusterImage image, int nodeId, DirectoryId directory, long endOffset) {
        Uuid known = knownTo(image, nodeId);
        return !known.equals(Uuid.ZERO_UUID) && !known.equals(toUuid(directory))
                && endOffset <= image.endOffset();
    }

    /** The directory id of a voter in an image; zero for a node that is not a voter there. */
    public static Uuid knownTo(ClusterImage image, int nodeId) {
        VoterAdded voter = image.quorum().voter(nodeId);
        return voter == null ? Uuid.ZERO_UUID : UuidValues.toUuid(voter.getDirectoryId());
    }
}

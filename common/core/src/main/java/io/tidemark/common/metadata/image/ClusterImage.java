package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.ClusterFormed;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.VoterAdded;
import java.util.List;
import java.util.stream.Stream;

/**
 * The state of the cluster at one offset of the metadata log. Immutable: a replay creates a new image, which shares
 * everything that did not change. Nodes that replayed the same records have equal images. Safe on any thread.
 *
 * <p>Comparing or hashing images takes time proportional to their size; {@link ImageFingerprint} compares images across
 * processes.
 *
 * @param endOffset the offset after the last entry that was replayed; 0 for {@link #EMPTY}
 * @param formed the event that formed the cluster; the default instance before it
 * @param backup the newest restore point, and the attempts at the next one
 * @param brokers the registered brokers
 * @param topics the topics and their partitions
 * @param configs the configs that were set at run time
 * @param quotas the client quotas
 * @param access SCRAM credentials and ACLs
 * @param features the enabled features
 * @param producerIds the allocated producer ids
 * @param quorum the voters and the active controller
 * @param mirrors the mirrors and their topics
 * @param deletions the deleted topics that are kept, which no other part contains
 * @param audit the events that wait for the audit topic
 * @param unknownRecords records of kinds that this node does not know
 */
public record ClusterImage(long endOffset, ClusterFormed formed, BackupChanged backup, BrokersImage brokers,
        TopicsImage topics,
        ConfigsImage configs, QuotasImage quotas, AccessImage access, FeaturesImage features,
        ProducerIdsImage producerIds, QuorumImage quorum, MirrorsImage mirrors, DeletionsImage deletions,
        AuditImage audit, UnknownRecords unknownRecords) {
    /** The image before the first record. */
    public static final ClusterImage EMPTY = new ClusterImage(0, ClusterFormed.getDefaultInstance(),
            BackupChanged.getDefaultInstance(),
            BrokersImage.EMPTY, TopicsImage.EMPTY, ConfigsImage.EMPTY, QuotasImage.EMPTY, AccessImage.EMPTY,
            FeaturesImage.EMPTY, ProducerIdsImage.EMPTY, QuorumImage.EMPTY, MirrorsImage.EMPTY,
            DeletionsImage.EMPTY, AuditImage.EMPTY,
            UnknownRecords.NONE);

    public ClusterImage {
        if (endOffset < 0)
            throw new IllegalArgumentException("end offset " + endOffset + " is negative");
    }

    /** The cluster id; empty before the cluster was formed. */
    public String clusterId() {
        return formed.getClusterId();
    }

    /** The epoch of the last barrier; 0 before the first. */
    public int epoch() {
        return quorum.epoch();
    }

    /** The smallest {@link NodeRevision} of the voters and brokers. A fenced broker counts, since it may return. */
    public int smallestRevision() {
        return Stream.concat(quorum.voters().values().stream().map(VoterAdded::getFeaturesList),
                brokers.all().stream().map(BrokerImage::features))
                .mapToInt(NodeRevision::of).min().orElse(NodeRevision.CURRENT);
    }

    /**
     * Replays one record as the next entry.
     *
     * @throws ContradictingRecord if the record contradicts this image
     */
    public ClusterImage replay(MetadataRecord record) {
        return replay(List.of(record), endOffset + 1).after();
    }

    /**
     * Replays records up to {@code newEndOffset}, all or none.
     *
     * @return the difference to the new image
     * @throws ContradictingRecord if a record contradicts the image
     */
    public ClusterDelta replay(Iterable<MetadataRecord> records, long newEndOffset) {
        ImageReplay replay = new ImageReplay(this);
        for (MetadataRecord record : records)
            replay.replay(record);
        return replay.finish(newEndOffset);
    }

    /**
     * Replays an entry of the log: its batch if that follows the previous one, else only the offset changes. A batch
     * does not follow when an earlier one of the same controller was lost; every replica detects that by the batch's
     * epoch and sequence, and ignores the batch.
     *
     * @throws ContradictingRecord if the batch follows, but contradicts this image
     */
    public ReplayedBatch replay(MetadataBatch batch, long newEndOffset) {
        ImageReplay replay = new ImageReplay(this);
        boolean follows = quorum.isFollowedBy(batch);
        if (follows)
            replay.replay(batch);
        return new ReplayedBatch(replay.finish(newEndOffset), follows);
    }

    @Override
    public String toString() {
        return "cluster '" + clusterId() + "' at " + endOffset + ", epoch " + epoch() + ": "
                + brokers.byId().size() + " brokers, " + topics;
    }
}

package io.tidemark.deploy.recover;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ContradictingRecord;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.record.BrokerRegistered;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.common.metadata.record.NoOp;
import io.tidemark.common.metadata.record.ProducerIdsAllocated;
import io.tidemark.common.metadata.record.TopicKept;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.replication.directory.StoredLog;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * The metadata with which all new voters begin. Every counter is raised by more than the former quorum can have used
 * since, all brokers are fenced, and all mirrors are paused. Equal reports result in equal images.
 */
final class RecoveryPlan {
    static final int CONTROLLER_EPOCH_GAP = 1_000_000;
    static final long BROKER_EPOCH_GAP = 1_000_000;

    /** A million blocks. A producer may have an id that no log shows yet. */
    static final long PRODUCER_ID_GAP = 1_000_000_000;

    private final RecoveryReports reports;
    private final TopicReconciliation topics;
    private final long id;
    private final ClusterImage image;

    RecoveryPlan(RecoveryReports reports) throws CommandException {
        this.reports = reports;
        topics = new TopicReconciliation(reports);
        id = reports.recoveryId();
        ClusterImage reconciled = withTiering(reconciled());
        image = reconciled.replay(new MissedMarkers(reports, reconciled).records(), id).after();
    }

    private ClusterImage reconciled() throws CommandException {
        ClusterImage revised = snapshot(topics.image()).image(each -> each.hasSnapshotHeader()
                ? Stream.concat(Stream.of(revise(each)), topics.deletedAdditions().stream()).toList()
                : List.of(revise(each)));
        List<MetadataRecord.Builder> additions = new ArrayList<>(topics.additions());
        reports.voters().forEach(each -> additions.add(MetadataRecord.newBuilder().setVoterAdded(each)));
        additions.addAll(List.of(barrier(), producerIds(), unconfirmed()));
        return revised.replay(additions.stream().map(MetadataRecord.Builder::build).toList(), id).after();
    }

    private ClusterImage withTiering(ClusterImage reconciled) throws CommandException {
        MissedTiering tiering = new MissedTiering(reports, reconciled);
        tiering.topics().forEach(each -> topics.note(LogDiscrepancy.TIERED, each));
        return snapshot(reconciled).image(tiering::revise).replay(tiering.records(), id).after();
    }

    private FoundMetadata snapshot(ClusterImage of) {
        return FoundMetadata.of(Path.of(reports.metadata().origin()), reports.metadata().writtenMs(), of);
    }

    long id() {
        return id;
    }

    ClusterImage image() {
        return image;
    }

    /** Refuses reports from which no valid metadata follows, as when a disk has damaged a batch's leader epoch. */
    static RecoveryPlan of(RecoveryReports reports) throws CommandException {
        try {
            return new RecoveryPlan(reports);
        } catch (ContradictingRecord | InvalidPathException e) {
            throw new CommandException("The reports result in invalid metadata (" + e.getMessage()
                    + "): look for damage with 'tidemark log check', and repeat --prepare", e);
        }
    }

    RecoveryReports reports() {
        return reports;
    }

    Map<LogDiscrepancy, List<String>> discrepancies() {
        return topics.discrepancies();
    }

    /** Returns what replaces a record of the stale snapshot. */
    private MetadataRecord revise(MetadataRecord was) {
        MetadataRecord.Builder now = was.toBuilder();
        switch (was.getEventCase()) {
            case SNAPSHOT_HEADER -> now.getSnapshotHeaderBuilder()
                    .setLastBrokerEpoch(was.getSnapshotHeader().getLastBrokerEpoch() + BROKER_EPOCH_GAP);
            case CLUSTER_FORMED -> now.getClusterFormedBuilder().setRecoveryId(id);
            case VOTER_ADDED -> now.setNoOp(NoOp.getDefaultInstance());
            case BROKER_REGISTERED -> reviseBroker(now);
            case PARTITION_CREATED -> now.setPartitionCreated(topics.reconcile(was.getPartitionCreated()));
            case MIRROR_CHANGED ->
                now.getMirrorChangedBuilder().setPaused(!was.getMirrorChanged().getEnded());
            // The logs may have been truncated long ago, and have new records at those offsets.
            case MIRRORED_TOPIC_CHANGED -> now.getMirroredTopicChangedBuilder().getBoundsBuilderList()
                    .forEach(MirrorBounds.Builder::clearTruncationOffset);
            case TOPIC_KEPT -> reviseKept(now.getTopicKeptBuilder());
            default -> {
                return was;
            }
        }
        return now.build();
    }

    /** Its partitions are reconciled like all others, which makes earlier suspicions obsolete. */
    private static void reviseKept(TopicKept.Builder topic) {
        topic.clearSuspicions();
        if (topic.hasMirrored())
            topic.getMirroredBuilder().getBoundsBuilderList()
                    .forEach(MirrorBounds.Builder::clearTruncationOffset);
    }

    /** With another epoch and incarnation, a process that still runs cannot continue its session. */
    private void reviseBroker(MetadataRecord.Builder record) {
        BrokerRegistered.Builder broker = record.getBrokerRegisteredBuilder();
        broker.setFenced(true).setInControlledShutdown(false)
                .setBrokerEpoch(broker.getBrokerEpoch() + BROKER_EPOCH_GAP)
                .setIncarnationId(UuidValues.of(new Uuid(id, broker.getBrokerId())));
        if (reports.hasReported(broker.getBrokerId()))
            broker.clearLogDirectories(); // they may have been replaced since, and the report shows what is lost
        else if (reports.isGone(broker.getBrokerId()))
            record.setNoOp(NoOp.getDefaultInstance());
    }

    private MetadataRecord.Builder barrier() {
        return MetadataRecord.newBuilder().setEpochBarrier(reports.image().quorum().barrier().toBuilder()
                .setEpoch(reports.image().epoch() + CONTROLLER_EPOCH_GAP)
                .setControllerId(reports.voters().getFirst().getVoterId()));
    }

    /** Ignores ids beyond the cluster's era: no controller has issued them, but a client can write any. */
    private MetadataRecord.Builder producerIds() {
        int era = Era.of(reports.logs().mapToInt(StoredLog::highestEpoch).max().orElse(0));
        long issued = Math.max(reports.image().producerIds().nextProducerId(), Era.firstProducerId(era));
        long used = reports.logs().mapToLong(StoredLog::highestProducerId)
                .filter(each -> Era.ofProducerId(each) == Era.ofProducerId(issued)).reduce(issued, Math::max);
        return MetadataRecord.newBuilder().setProducerIdsAllocated(
                ProducerIdsAllocated.newBuilder().setBrokerId(-1).setNextProducerId(used + PRODUCER_ID_GAP));
    }

    private static MetadataRecord.Builder unconfirmed() {
        ConfigChanged.Builder config = ConfigChanged.newBuilder().setType(ConfigResourceType.CLUSTER_DEFAULT);
        config.addEntriesBuilder().setKey(QuorumRecovery.UNCONFIRMED_CONFIG).setValue("true");
        return MetadataRecord.newBuilder().setConfigChanged(config);
    }
}

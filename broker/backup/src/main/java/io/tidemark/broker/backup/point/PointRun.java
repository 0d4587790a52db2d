package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.LeaderReports;
import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.BackupKeys;
import io.tidemark.broker.backup.store.BlockAddress;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.BlockWriter;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.broker.backup.store.SavedTopic;
import io.tidemark.broker.backup.store.SecretCipher;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.mirror.BackupChange;
import io.tidemark.common.mirror.PointAttempt;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt at a restore point, on the coordinator. Used by the thread of its job. */
record PointRun(BackupContext context, BrokerSteps brokers, Optional<SecretCipher> cipher, BackupJob job) {
    /** After a longer copy of the bulk, so many new records have arrived that it is repeated. */
    private static final int SHORT_COPY_MS = 10_000;
    private static final int MAX_BULK_COPIES = 4;

    private static final Logger LOG = LoggerFactory.getLogger(PointRun.class);

    /** Returns the point once it is in the store and in the metadata. */
    RestorePoint run(boolean isFull) throws IOException {
        context.requireLevel();
        requireLeaders();
        PointStep attempt = begin(isFull);
        copyBulk(attempt);
        RestorePoint point;
        try {
            CutScope cut = cut(attempt);
            RestorePoint.Builder begun = describe(attempt, cut.image());
            job.enter("Copying the last records", 0);
            point = complete(begun, cut, runPhase(attempt, PointStep.Phase.COPY_REST));
        } catch (IOException | RuntimeException e) {
            brokers.start(request(attempt, PointStep.Phase.ABANDON));
            throw e;
        }
        if (!context.catalog().publish(point))
            throw new TransientFailure("Another broker has made a restore point meanwhile.");
        recordComplete(PointSuccession.identityOf(point));
        return point;
    }

    private void requireLeaders() throws TransientFailure {
        ClusterImage image = context.image();
        LeaderReports.requireLeaders(TopicScope.inCut(image, TopicScope.saved(image, excludedTopics())));
    }

    private String excludedTopics() {
        return context.config(BackupKeys.BACKUP_EXCLUDE_TOPICS);
    }

    private PointStep begin(boolean isFull) throws IOException {
        PointSuccession succession = new PointSuccession(context.catalog(), context.broker().randomness());
        BackupChanged state = context.synchronize(job).backup();
        PointStep.Builder step = succession.next(state);
        // Only now, so that a point of this cluster that arrives late is not taken for another one's.
        Optional<PointIdentity> unrecorded = succession.unrecorded(state);
        if (unrecorded.isPresent()) {
            recordComplete(unrecorded.get());
            throw new TransientFailure("An earlier attempt has completed a restore point meanwhile.");
        }
        if (state.hasNewest() && step.getNumber() == 1) {
            if (!isFull)
                requireMounted();
            LOG.warn(
                    "Beginning the backup history {}: the store lacks the restore point {}, or a copy of this "
                            + "cluster has continued it",
                    step.getHistory(), PointName.of(state.getNewest()));
        }
        if (isFull)
            step.clearParentAttempt();
        step.setAttempt(context.broker().randomness().nextLong()).setExcludedTopics(excludedTopics())
                .setMaxPauseMs(context.config(BackupKeys.BACKUP_COMMIT_PAUSE_MAX_MS));
        context.change(job,
                BackupChange.newBuilder().setBegin(PointAttempt.newBuilder().setNewest(state.getNewest())
                        .setAttempt(PointIdentity.newBuilder().setHistory(step.getHistory())
                                .setNumber(step.getNumber()).setAttempt(step.getAttempt()))));
        return step.build();
    }

    /** After a restart, only the metadata can tell an empty mount point from a new store. */
    private void requireMounted() throws IOException {
        if (context.config(BackupKeys.BACKUP_URL)
                .orElseThrow() instanceof RemoteStorageUrl.Directory directory
                && context.catalog().list().isEmpty())
            throw new IOException("The directory " + directory.path()
                    + " of backup.url has none of this cluster's restore points: mount its file system, "
                    + "or begin a new history there with 'tidemark backup create --full'.");
    }

    private void recordComplete(PointIdentity point) throws IOException {
        context.change(job, BackupChange.newBuilder().setComplete(point));
    }

    private void copyBulk(PointStep attempt) throws IOException {
        for (int round = 0; round < MAX_BULK_COPIES; round++) {
            long beganMs = context.clock().monotonicMs();
            job.enter("Copying records", 0);
            runPhase(attempt, PointStep.Phase.COPY_BULK);
            if (context.clock().monotonicMs() - beganMs < SHORT_COPY_MS)
                return;
        }
    }

    private CutScope cut(PointStep attempt) throws IOException {
        job.enter("Noting offsets", 0);
        requireLeaders();
        runPhase(attempt, PointStep.Phase.PREPARE);
        runPhase(attempt, PointStep.Phase.PAUSE_COMMITS);
        runPhase(attempt, PointStep.Phase.NOTE_OFFSETS);
        ClusterImage paused = context.synchronize(job);
        runPhase(attempt.toBuilder().setMetadataEndOffset(paused.endOffset()).build(),
                PointStep.Phase.NOTE_ENDS);
        StepResult noted = runPhase(attempt, PointStep.Phase.RESUME_COMMITS);
        CutScope cut = new CutScope(paused, context.synchronize(job), excludedTopics());
        cut.requireNoted(noted);
        return cut;
    }

    private StepResult runPhase(PointStep attempt, PointStep.Phase phase) throws IOException {
        return brokers.run(job, request(attempt, phase));
    }

    private static BackupRequest.Builder request(PointStep attempt, PointStep.Phase phase) {
        return BackupRequest.newBuilder()
                .setPointStep(attempt.toBuilder().setPhase(phase).build().toByteString());
    }

    private RestorePoint.Builder describe(PointStep attempt, ClusterImage image) {
        RestorePoint.Builder point = RestorePoint.newBuilder().setHistory(attempt.getHistory())
                .setNumber(attempt.getNumber())
                .setAttempt(attempt.getAttempt()).setClusterId(image.clusterId())
                .setTimeMs(Math.max(context.clock().agreedMs(), image.backup().getNewest().getTimeMs() + 1))
                .setMetadataVersion(image.features().level(KnownFeatures.METADATA_VERSION));
        return attempt.hasParentAttempt() ? point.setParentAttempt(attempt.getParentAttempt()) : point;
    }

    /** Adds the brokers' blocks, and stores the metadata. */
    private RestorePoint complete(RestorePoint.Builder point, CutScope cut, StepResult copied)
            throws IOException {
        SavedMetadata metadata = new SavedMetadata(context.broker().config(), cut.image());
        Set<String> deleted = Set.copyOf(copied.getDeletedTopicIdsList());
        List<SavedTopic> topics = metadata.describe(
                cut.topics().stream().filter(each -> !deleted.contains(each.id().toString())).toList(),
                cut::partitionCount);
        // A time before a deletion must not select a point that lacks the topic.
        if (topics.size() < cut.topics().size())
            point.setTimeMs(Math.max(point.getTimeMs(), context.clock().agreedMs()));
        List<SavedRange> ranges = readBack(
                point.addAllLogs(copied.getLogsList()).addAllOffsets(copied.getOffsetsList()), topics);
        BlockWriter writer = context.newWriter(new PointName(point.getHistory(), point.getNumber()), job);
        point.addAllTopics(writer.packAll(BlockKind.TOPICS, topics.iterator()))
                .addAllSettings(writer.packAll(BlockKind.SETTINGS, metadata.settings().iterator()));
        if (cipher.isPresent())
            point.addAllSecrets(writer.packAll(BlockKind.SECRETS,
                    metadata.secrets().stream().map(cipher.get()::seal).iterator()));
        else
            point.setOmittedSecretCount(metadata.secrets().size());
        writer.flush();
        return point.setTopicCount(topics.size()).setPartitionCount(ranges.size())
                .setRecordBytes(ranges.stream().mapToLong(SavedRange::bytes).sum())
                .setUploadedBytes(writer.uploadedBytes()
                        + copied.getUploadedBytesList().stream().mapToLong(Long::longValue).sum())
                .build();
    }

    /** Shows that all brokers have written to the store that this one sees. */
    private List<SavedRange> readBack(RestorePoint.Builder point, List<SavedTopic> topics)
            throws IOException {
        BlockReader blocks = context.reader(point.getHistory());
        try {
            for (BlockAddress each : point.getOffsetsList())
                blocks.read(BlockKind.OFFSETS, each);
            return SavedRange.ofTopics(blocks, point, topics).values().stream().flatMap(List::stream)
                    .toList();
        } catch (DamagedObjectException e) {
            throw new IOException(
                    e.getMessage() + " Check that backup.url leads to the same store on all brokers.", e);
        }
    }
}

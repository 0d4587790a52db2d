package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.DeletedTopicFailure;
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
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.mirror.BackupChange;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.replication.objectstore.DamagedObjectException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;

/** One attempt at a restore point, on the coordinator. Used by the thread of its job. */
record PointRun(BackupContext context, BrokerSteps brokers, Optional<SecretCipher> cipher, BackupJob job) {
    /** After a longer copy of the bulk, so many new records have arrived that it is repeated. */
    private static final int SHORT_COPY_MS = 10_000;
    private static final int MAX_BULK_COPIES = 4;

    /** Returns the point once it is in the store and in the metadata. */
    RestorePoint run(PointPlan plan) throws IOException {
        if (plan.fork().isPresent())
            context.catalog().forks().publish(plan.fork().get());
        PointStep attempt = plan.step();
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
        if (!context.catalog().publish(point, plan.terms()))
            throw new TransientFailure("Another broker has made a restore point meanwhile.");
        context.change(job, BackupChange.newBuilder().setComplete(PointSuccession.identityOf(point)));
        return point;
    }

    void requireLeaders() throws TransientFailure {
        ClusterImage image = context.image();
        LeaderReports.requireLeaders(TopicScope.inCut(image, TopicScope.saved(image, excludedTopics())));
    }

    private String excludedTopics() {
        return context.config(BackupKeys.BACKUP_EXCLUDE_TOPICS);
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
                .setTimeMs(context.clock().agreedMs())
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

    /**
     * The topics and partitions of a cut. None of its commits or offsets can depend on what was created, undeleted or
     * restored after they were noted, so it leaves that out. Only the schemas count whenever they come, since any
     * record may need them.
     *
     * @param paused the image after the offsets were noted, and before the ends were
     * @param image newer than the cut
     */
    record CutScope(ClusterImage paused, ClusterImage image, String excludedTopics) {
        List<TopicImage> topics() {
            return TopicScope.saved(image, excludedTopics).stream()
                    .filter(each -> hasLasted(each) || each.name().equals(RegistryTopic.NAME)).toList();
        }

        private boolean hasLasted(TopicImage topic) {
            PartitionImage first = paused.topics().partition(topic.id(), 0);
            return first != null && !paused.mirrors().isBeingRestored(topic.id())
                    && !DeletedTopicFailure.wasDeleted(image,
                            new TopicIdPartition(topic.id(), 0, topic.name()), first.leaderEpoch());
        }

        int partitionCount(TopicImage topic) {
            return Objects.requireNonNullElse(paused.topics().topic(topic.id()), topic).partitions().size();
        }

        /** Throws unless the reports prove that no other broker has led any part of the cut. */
        void requireNoted(StepResult noted) throws TransientFailure {
            LeaderReports.requireAll(TopicScope.inCut(image, topics()), this::partitionCount, noted);
        }
    }
}

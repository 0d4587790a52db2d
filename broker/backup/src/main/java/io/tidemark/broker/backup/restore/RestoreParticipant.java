package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.LeaderAccess;
import io.tidemark.broker.backup.job.LedPartition;
import io.tidemark.broker.backup.job.RestoreStep;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicIdPartition;

/** Carries out the phases of a restore for the partitions and groups that this broker leads. Each may be repeated. */
public record RestoreParticipant(BackupContext context, GroupCoordinators groups) {
    public StepResult run(RestoreStep step, BackupJob job) throws IOException {
        ClusterImage image = context.awaitImage(job, "the restored topics",
                each -> each.endOffset() >= step.getMetadataEndOffset());
        RestorePoint point = context.catalog().read(PointName.parse(step.getPoint()));
        Map<String, TopicImage> targets = targets(image, step);
        return StepResult.newBuilder().addAllPartitions(switch (step.getPhase()) {
            case LOAD_RECORDS -> loadRecords(point, targets, job);
            case COMMIT_OFFSETS -> new OffsetLoader(context, groups, job).load(point, targets, image);
            case PHASE_UNSPECIFIED, UNRECOGNIZED ->
                throw new IOException("It lacks a phase of the restore: upgrade all nodes.");
        }).build();
    }

    /** Returns the topics that the metadata shows as being restored from the point, by their ids in it. */
    private static Map<String, TopicImage> targets(ClusterImage image, RestoreStep step) {
        Map<String, TopicImage> targets = new HashMap<>();
        for (MirroredTopicChanged each : image.mirrors().beingRestored()) {
            TopicImage topic = Objects
                    .requireNonNull(image.topics().topic(UuidValues.toUuid(each.getTopicId())));
            if (each.getRestorePoint().equals(step.getPoint())
                    && (step.getTopic().isEmpty() || step.getTopic().equals(topic.name())))
                targets.put(UuidValues.toUuid(each.getRestoredTopicId()).toString(), topic);
        }
        return targets;
    }

    private List<LedPartition> loadRecords(RestorePoint point, Map<String, TopicImage> targets, BackupJob job)
            throws IOException {
        BlockReader blocks = context.reader(point.getHistory());
        TransferWindow downloads = context.newDownloads(job);
        List<RecordLoader> loaders = new ArrayList<>();
        blocks.forEachLog(point, log -> {
            TopicImage topic = targets.get(log.getTopicId());
            PartitionImage partition = topic == null || log.getPartition() >= topic.partitions().size() ? null
                    : topic.partitions().get(log.getPartition());
            if (topic == null || partition == null || partition.leader() != context.brokerId())
                return;
            TopicIdPartition id = new TopicIdPartition(topic.id(), log.getPartition(), topic.name());
            loaders.add(new RecordLoader(new LeaderAccess(context.broker(), id, partition.leaderEpoch()),
                    SavedRange.of(log), job));
            loaders.getLast().load(log.getExtentsList(), blocks, downloads);
        });
        downloads.drain();
        List<LedPartition> complete = new ArrayList<>();
        for (RecordLoader each : loaders)
            complete.add(each.awaitReplicas());
        return complete;
    }
}

package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.LeaderReports;
import io.tidemark.broker.backup.job.LedPartition;
import io.tidemark.broker.backup.job.LogLimit;
import io.tidemark.broker.backup.job.RestoreStep;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.replica.LocalLeader;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the phases of a restore for the partitions and groups that this broker leads. Each may be repeated.
 *
 * @param measurements asks the brokers for their disks
 */
public record RestoreParticipant(BackupContext context, GroupCoordinators groups, BrokerSteps measurements) {
    private record LoadedLog(RestoredLeader leader, RecordLoader loader, long startOffset, long endOffset) {}

    public StepResult run(RestoreStep step, BackupJob job) throws IOException {
        ClusterImage image = context.awaitImage(job, "the restored topics",
                each -> each.endOffset() >= step.getMetadataEndOffset());
        RestorePoint point = context.catalog().read(PointName.parse(step.getPoint()));
        Map<String, TopicImage> targets = targets(image, step);
        return switch (step.getPhase()) {
            case LOAD_RECORDS -> loadRecords(point, step, targets, job);
            case COMMIT_OFFSETS -> new OffsetLoader(context, groups, job).load(point, step, targets, image);
            case CHECK_GROUPS -> new OffsetLoader(context, groups, job).check(point, step);
            case PHASE_UNSPECIFIED, UNRECOGNIZED ->
                throw new IOException("It lacks a phase of the restore: upgrade all nodes.");
        };
    }

    /** Returns the topics that the metadata shows as being restored from the point, by their ids in it. */
    private static Map<String, TopicImage> targets(ClusterImage image, RestoreStep step) {
        Set<String> names = Set.copyOf(step.getTopicsList());
        Map<String, TopicImage> targets = new HashMap<>();
        for (MirroredTopicChanged each : image.mirrors().beingRestored()) {
            TopicImage topic = Objects
                    .requireNonNull(image.topics().topic(UuidValues.toUuid(each.getTopicId())));
            if (each.getRestorePoint().equals(step.getPoint()) && names.contains(topic.name()))
                targets.put(UuidValues.toUuid(each.getRestoredTopicId()).toString(), topic);
        }
        return targets;
    }

    private StepResult loadRecords(RestorePoint point, RestoreStep step, Map<String, TopicImage> targets,
            BackupJob job) throws IOException {
        IntactBlocks blocks = new IntactBlocks(context.reader(point.getHistory()));
        TransferWindow downloads = context.newDownloads(job);
        SpaceGuard space = new SpaceGuard(measurements::measureDisks,
                targets.values().stream().map(TopicImage::name).collect(Collectors.toSet()), context.clock());
        LogLimits limits = LogLimits.of(step.getLimitsList());
        LogGaps gaps = new LogGaps();
        List<LoadedLog> logs = new ArrayList<>();
        blocks.forEachLog(point, log -> {
            Optional<LocalLeader> led = ledHere(targets.get(log.getTopicId()), log.getPartition());
            LogLimit limit = limits.limitOf(log);
            if (led.isEmpty() || limit.getLost())
                return;
            RestoredLeader leader = new RestoredLeader(led.get(), space, job);
            RecordLoader loader = new RecordLoader(leader, limit, step.getOnDamage(), gaps, job);
            logs.add(new LoadedLog(leader, loader, log.getStartOffset(), limit.getEndOffset()));
            blocks.download(log, downloads, loader);
        });
        downloads.drain();
        StepResult.Builder result = gaps.toResult().addAllPartitions(lostPartitions(step, targets));
        for (LoadedLog each : logs) {
            if (!each.loader().isStopped())
                result.addPartitions(each.leader().awaitReplicas(each.startOffset(), each.endOffset()));
        }
        return result.build();
    }

    /** These are complete as they are. */
    private List<LedPartition> lostPartitions(RestoreStep step, Map<String, TopicImage> targets) {
        return step.getLimitsList().stream().filter(LogLimit::getLost)
                .flatMap(each -> ledHere(targets.get(each.getTopicId()), each.getPartition()).stream())
                .map(each -> LeaderReports.of(each.id(), each.leaderEpoch())).toList();
    }

    private Optional<LocalLeader> ledHere(@Nullable TopicImage topic, int number) {
        if (topic == null || number >= topic.partitions().size()
                || topic.partitions().get(number).leader() != context.brokerId())
            return Optional.empty();
        return Optional.of(new LocalLeader(context.broker().replicas(),
                new TopicIdPartition(topic.id(), number, topic.name()),
                topic.partitions().get(number).leaderEpoch()));
    }
}

package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.LeaderReports;
import io.tidemark.broker.backup.job.RestoreStep;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.BackupChange;
import io.tidemark.common.mirror.RestoreTarget;
import io.tidemark.common.mirror.RestoreTargets;
import io.tidemark.common.mirror.RestoredSettings;
import io.tidemark.common.port.IoAction;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.RestoreArguments;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the plan of a restore, on the broker that the command has asked. Used by the thread of its job. */
record RestoreRun(BackupContext context, BrokerSteps brokers, RestoreArguments arguments,
        RestoreOutcome outcome, BackupJob job) {
    /** How long it repeats its steps without any progress. */
    private static final int PATIENCE_MS = 120_000;
    private static final int RETRY_MS = 250;

    /** The bounds of one change of the metadata: partitions, or KiB of settings. */
    private static final int PARTITIONS_PER_CHANGE = 500;
    private static final int SETTINGS_KIB_PER_CHANGE = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(RestoreRun.class);

    /**
     * ACLs come before the topics that they protect, and offsets before clients may write.
     *
     * @param hasRoom holds while the rest of the records fit
     */
    void run(RestorePlan plan, List<MetadataRecord> settings, BrokerSteps.StepCondition hasRoom)
            throws IOException {
        LOG.info("Restoring {} topics from restore point {}", plan.unfinished().size(),
                PointName.of(plan.point()));
        repeat(() -> restoreSettings(settings));
        repeat(() -> createTopics(plan));
        if (!plan.unfinished().isEmpty())
            repeat(() -> fillTopics(plan, hasRoom));
        LOG.info("Ended the restore from restore point {}", PointName.of(plan.point()));
    }

    private void fillTopics(RestorePlan plan, BrokerSteps.StepCondition hasRoom) throws IOException {
        job.enter("Restoring records", plan.unfinished().stream().mapToLong(PlannedTopic::bytes).sum());
        StepResult loaded = brokers.run(job, request(plan, plan.unfinished(), RestoreStep.Phase.LOAD_RECORDS),
                hasRoom);
        List<PlannedTopic> filled = outcome.addGaps(plan, loaded, arguments.getSkipDamaged());
        if (filled.isEmpty())
            return;
        List<RestoreTarget> complete = requireLoaded(filled, loaded);
        if (!arguments.getSkipOffsets() && plan.point().getOffsetsCount() > 0)
            commitOffsets(plan, filled);
        finishTopics(complete);
    }

    /** Repeats a step across elections and restarts, for as long as it gets further. */
    private void repeat(IoAction step) throws IOException {
        long mostBytes = -1;
        long deadlineMs = 0;
        while (true) {
            try {
                step.run();
                return;
            } catch (TransientFailure e) {
                if (job.progress().getDoneBytes() > mostBytes) {
                    mostBytes = job.progress().getDoneBytes();
                    deadlineMs = context.clock().monotonicMs() + PATIENCE_MS;
                }
                if (context.clock().monotonicMs() > deadlineMs)
                    throw e;
                job.enter("Waiting. " + e.getMessage(), 0);
                job.pause(RETRY_MS);
            }
        }
    }

    private void restoreSettings(List<MetadataRecord> settings) throws IOException {
        job.enter("Restoring settings", 0);
        for (List<MetadataRecord> part : split(settings,
                each -> Math.ceilDiv(each.getSerializedSize(), 1 << 10), SETTINGS_KIB_PER_CHANGE))
            change(BackupChange.newBuilder()
                    .setRestoreSettings(RestoredSettings.newBuilder().addAllRecords(part)));
    }

    /** A topic with very many partitions needs several rounds. */
    private void createTopics(RestorePlan plan) throws IOException {
        job.enter("Creating topics", 0);
        TopicConfig defaults = context.broker().images().settings().of("");
        List<RestoreTarget> missing = plan.unfinished().stream().map(each -> each.withDefaults(defaults))
                .toList();
        while (!missing.isEmpty()) {
            for (List<RestoreTarget> part : split(missing, RestoreTarget::getPartitionCount,
                    PARTITIONS_PER_CHANGE))
                change(BackupChange.newBuilder()
                        .setCreateTopics(RestoreTargets.newBuilder().addAllTopics(part)));
            missing = missing.stream().filter(this::lacksPartitions).toList();
        }
    }

    private boolean lacksPartitions(RestoreTarget target) {
        TopicImage topic = context.image().topics().topic(target.getName());
        return topic != null && topic.partitions().size() < target.getPartitionCount();
    }

    /** Returns the targets with the leader epochs in which their logs are complete. */
    private List<RestoreTarget> requireLoaded(List<PlannedTopic> topics, StepResult loaded)
            throws IOException {
        ClusterImage image = context.image();
        List<TopicImage> unpromoted = new ArrayList<>();
        List<RestoreTarget> targets = new ArrayList<>();
        for (PlannedTopic each : topics) {
            TopicImage topic = image.topics().topic(each.target().getName());
            if (topic == null)
                throw new IOException(
                        "The topic " + each.target().getName() + " was deleted during its restore.");
            if (image.mirrors().isBeingRestored(topic.id()))
                unpromoted.add(topic);
            RestoreTarget.Builder target = each.target().toBuilder().setTopicId(UuidValues.of(topic.id()));
            target.getStateBuilder().setRestoredWithGaps(outcome.hasGaps(each));
            topic.partitions().forEach(partition -> target.addLeaderEpochs(partition.leaderEpoch()));
            targets.add(target.build());
        }
        LeaderReports.requireAll(unpromoted, loaded);
        return targets;
    }

    private void commitOffsets(RestorePlan plan, List<PlannedTopic> topics) throws IOException {
        job.enter("Restoring offsets", 0);
        String name = Topic.GROUP_METADATA_TOPIC_NAME;
        if (context.image().topics().topic(name) == null)
            context.broker().topics().createMissing(name, null);
        ClusterImage image = context.awaitImage(job, name, each -> each.topics().topic(name) != null);
        StepResult committed = brokers.run(job, request(plan, topics, RestoreStep.Phase.COMMIT_OFFSETS));
        LeaderReports.requireAll(List.of(Objects.requireNonNull(image.topics().topic(name))), committed);
        outcome.addDefects(committed.getSkippedBlocksList().stream()
                .map(each -> each + " The offsets of groups in it are not restored.").toList());
    }

    private void finishTopics(List<RestoreTarget> targets) throws IOException {
        job.enter("Opening topics for writes", 0);
        for (List<RestoreTarget> part : split(targets, RestoreTarget::getPartitionCount,
                PARTITIONS_PER_CHANGE))
            change(BackupChange.newBuilder().setFinishTopics(RestoreTargets.newBuilder().addAllTopics(part)));
    }

    private void change(BackupChange.Builder change) throws IOException {
        outcome.addDefects(context.change(job, change));
    }

    private BackupRequest.Builder request(RestorePlan plan, List<PlannedTopic> topics,
            RestoreStep.Phase phase) {
        RestoreStep step = RestoreStep.newBuilder().setPhase(phase)
                .setPoint(PointName.of(plan.point()).toString())
                .addAllTopics(topics.stream().map(PlannedTopic::name).toList()).addAllLimits(plan.limits())
                .setOnDamage(arguments.getSkipDamaged() ? RestoreStep.OnDamage.SKIP
                        : RestoreStep.OnDamage.STOP_PARTITION)
                .setMetadataEndOffset(context.image().endOffset()).build();
        return BackupRequest.newBuilder().setRestoreStep(step.toByteString());
    }

    /** Splits a list into parts of a bounded weight; a heavier item is a part of its own. */
    private static <T> List<List<T>> split(List<T> items, ToIntFunction<T> weight, int maxWeight) {
        List<List<T>> parts = new ArrayList<>();
        int room = 0;
        for (T each : items) {
            if (parts.isEmpty() || weight.applyAsInt(each) > room) {
                parts.add(new ArrayList<>());
                room = maxWeight;
            }
            parts.getLast().add(each);
            room -= weight.applyAsInt(each);
        }
        return parts;
    }
}

package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.LeaderReports;
import io.tidemark.broker.backup.job.RestoreStep;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.BackupKeys;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.BackupChange;
import io.tidemark.common.mirror.RestoreTarget;
import io.tidemark.common.mirror.RestoreTargets;
import io.tidemark.common.mirror.RestoredSettings;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.RestoreArguments;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of a restore, on the broker that the command has asked. Used by the thread of its job. */
public final class RestoreRun {
    /** How long it repeats its steps without any progress. */
    private static final int PATIENCE_MS = 120_000;
    private static final int RETRY_MS = 250;

    /** The bounds of one change of the metadata: partitions, or KiB of settings. */
    private static final int PARTITIONS_PER_CHANGE = 500;
    private static final int SETTINGS_KIB_PER_CHANGE = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(RestoreRun.class);

    private final BackupContext context;
    private final BrokerSteps brokers;
    private final RestoreArguments arguments;
    private final BackupJob job;
    private final Set<String> defects = new LinkedHashSet<>();

    public RestoreRun(BackupContext context, BrokerSteps brokers, RestoreArguments arguments, BackupJob job) {
        this.context = context;
        this.brokers = brokers;
        this.arguments = arguments;
        this.job = job;
    }

    public BackupResponse run() throws IOException {
        context.requireLevel();
        job.enter("Reading the restore point", 0);
        ClusterImage image = context.synchronize(job);
        RestorePoint point = new PointSelection(context.catalog(), image).toRestore(arguments);
        BlockReader blocks = context.reader(point.getHistory());
        RestorePlan plan = RestorePlan.of(blocks, point, arguments, image);
        RetentionForecast retention = new RetentionForecast(plan, blocks, context.clock().wallMs());
        if (!arguments.getAllowExpiry())
            retention.requireMostRetained();
        defects.addAll(plan.ignoredOptions(arguments));
        boolean hasSettings = plan.hasRestoredSettings(image);
        List<MetadataRecord> settings = arguments.hasTopic() || hasSettings ? List.of() : readSettings(point);
        if (!arguments.getDryRun()) {
            LOG.info("Restoring {} topics from restore point {}", plan.unfinished().size(),
                    PointName.of(point));
            carryOut(plan, settings);
            LOG.info("Restored {} topics from restore point {}", plan.unfinished().size(),
                    PointName.of(point));
        }
        BackupResponse.Builder response = BackupResponse.newBuilder().addPoints(PointCatalog.summaryOf(point))
                .addAllDefects(defects);
        plan.topics().forEach(each -> response.addTopics(each.summary()));
        retention.warning().ifPresent(response::addWarnings);
        if (hasSettings && !arguments.hasTopic())
            response.addWarnings(
                    "An earlier run has restored the settings. Secrets or configs that it left out are still missing.");
        return response.build();
    }

    private List<MetadataRecord> readSettings(RestorePoint point) throws IOException {
        StoredSettings stored = new StoredSettings(context.reader(point.getHistory()), point);
        if (arguments.getSkipSecrets())
            return stored.plain();
        String remedy = " To restore everything else, use --skip-secrets.";
        if (point.getOmittedSecretCount() > 0)
            throw new IOException(StoredSettings.NO_SECRETS + remedy);
        return Stream.concat(stored.plain().stream(),
                stored.secrets(context.config(BackupKeys.BACKUP_PASSPHRASE))
                        .orElseThrow(() -> new IOException(StoredSettings.WRONG_PASSPHRASE + remedy))
                        .stream())
                .toList();
    }

    /** ACLs come before the topics that they protect, and offsets before clients may write. */
    private void carryOut(RestorePlan plan, List<MetadataRecord> settings) throws IOException {
        repeat(() -> restoreSettings(settings));
        repeat(() -> createTopics(plan));
        if (plan.unfinished().isEmpty())
            return;
        repeat(() -> {
            job.enter("Restoring records",
                    plan.unfinished().stream().mapToLong(RestorePlan.PlannedTopic::bytes).sum());
            StepResult loaded = runPhase(plan, RestoreStep.Phase.LOAD_RECORDS);
            List<RestoreTarget> complete = requireLoaded(plan, loaded);
            if (!arguments.getSkipOffsets() && plan.point().getOffsetsCount() > 0)
                commitOffsets(plan);
            finishTopics(complete);
        });
    }

    private interface RepeatableStep {
        void run() throws IOException;
    }

    /** Repeats a step across elections and restarts, for as long as it gets further. */
    private void repeat(RepeatableStep step) throws IOException {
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
    private List<RestoreTarget> requireLoaded(RestorePlan plan, StepResult loaded) throws IOException {
        ClusterImage image = context.image();
        List<TopicImage> unpromoted = new ArrayList<>();
        List<RestoreTarget> targets = new ArrayList<>();
        for (RestorePlan.PlannedTopic each : plan.unfinished()) {
            TopicImage topic = image.topics().topic(each.target().getName());
            if (topic == null)
                throw new IOException(
                        "The topic " + each.target().getName() + " was deleted during its restore.");
            if (image.mirrors().isBeingRestored(topic.id()))
                unpromoted.add(topic);
            RestoreTarget.Builder target = each.target().toBuilder().setTopicId(UuidValues.of(topic.id()));
            topic.partitions().forEach(partition -> target.addLeaderEpochs(partition.leaderEpoch()));
            targets.add(target.build());
        }
        LeaderReports.requireAll(unpromoted, loaded);
        return targets;
    }

    private void commitOffsets(RestorePlan plan) throws IOException {
        job.enter("Restoring offsets", 0);
        String name = Topic.GROUP_METADATA_TOPIC_NAME;
        if (context.image().topics().topic(name) == null)
            context.broker().topics().createMissing(name, null);
        ClusterImage image = context.awaitImage(job, name, each -> each.topics().topic(name) != null);
        LeaderReports.requireAll(List.of(Objects.requireNonNull(image.topics().topic(name))),
                runPhase(plan, RestoreStep.Phase.COMMIT_OFFSETS));
    }

    private void finishTopics(List<RestoreTarget> targets) throws IOException {
        job.enter("Opening topics for writes", 0);
        for (List<RestoreTarget> part : split(targets, RestoreTarget::getPartitionCount,
                PARTITIONS_PER_CHANGE))
            change(BackupChange.newBuilder().setFinishTopics(RestoreTargets.newBuilder().addAllTopics(part)));
    }

    private void change(BackupChange.Builder change) throws IOException {
        defects.addAll(context.change(job, change));
    }

    private StepResult runPhase(RestorePlan plan, RestoreStep.Phase phase) throws IOException {
        RestoreStep step = RestoreStep.newBuilder().setPhase(phase)
                .setPoint(PointName.of(plan.point()).toString())
                .setTopic(RestorePlan.nameHere(arguments, arguments.getTopic()))
                .setMetadataEndOffset(context.image().endOffset()).build();
        return brokers.run(job, BackupRequest.newBuilder().setRestoreStep(step.toByteString()));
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

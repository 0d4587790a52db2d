package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.DiskReport;
import io.tidemark.broker.backup.job.RestoreStep;
import io.tidemark.broker.backup.store.BackupKeys;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.RestoreArguments;
import io.tidemark.common.status.UnfinishedRestores;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the restores that commands ask of this broker, one at a time, and knows which topics they are filling. */
public final class RestoreCoordinator {
    /** The most topics in each list of the status. */
    static final int MAX_LISTED = 20;

    private final BackupContext context;
    private final BrokerSteps steps;
    private final BrokerSteps measurements;
    private volatile Set<String> runningTopics = Set.of();

    /** The brokers are asked for their disks through {@code measurements}. */
    public RestoreCoordinator(BackupContext context, BrokerSteps steps, BrokerSteps measurements) {
        this.context = context;
        this.steps = steps;
        this.measurements = measurements;
    }

    /** On the thread of the job. */
    public BackupResponse run(RestoreArguments arguments, BackupJob job) throws IOException {
        context.requireLevel();
        job.enter("Reading the restore point", 0);
        ClusterImage image = context.synchronize(job);
        RestoreOutcome outcome = new RestoreOutcome();
        RestorePlan plan = new RestorePlanner(context, arguments, outcome, job).plan(image);
        List<MetadataRecord> settings = readSettings(plan, arguments, image, outcome);
        checkSpace(plan, outcome);
        if (!arguments.getSkipOffsets())
            checkGroups(plan, outcome, job);
        if (arguments.getDryRun())
            return outcome.toResponse(plan);
        runningTopics = plan.unfinished().stream().map(PlannedTopic::name)
                .collect(Collectors.toUnmodifiableSet());
        try {
            new RestoreRun(context, steps, arguments, outcome, job).run(plan, settings,
                    () -> new SpaceForecast(plan.unfinished(), context.image(),
                            measurements.measureDisks(true))
                            .requireRoom(SpaceGuard.STOPPED));
        } finally {
            runningTopics = Set.of();
        }
        return outcome.toResponse(plan);
    }

    private List<MetadataRecord> readSettings(RestorePlan plan, RestoreArguments arguments,
            ClusterImage image,
            RestoreOutcome outcome) throws IOException {
        if (!new TopicChoice(arguments).isCluster())
            return List.of();
        if (plan.hasRestoredSettings(image)) {
            outcome.warn(
                    "An earlier run has restored the settings. Secrets or configs that it left out are still missing.");
            return List.of();
        }
        StoredSettings stored = new StoredSettings(context.reader(plan.point().getHistory()), plan.point());
        if (arguments.getSkipSecrets())
            return stored.plain();
        String remedy = " To restore everything else, use --skip-secrets.";
        if (plan.point().getOmittedSecretCount() > 0)
            throw new IOException(StoredSettings.NO_SECRETS + remedy);
        return Stream.concat(stored.plain().stream(),
                stored.secrets(context.config(BackupKeys.BACKUP_PASSPHRASE))
                        .orElseThrow(() -> new IOException(StoredSettings.WRONG_PASSPHRASE + remedy))
                        .stream())
                .toList();
    }

    private void checkSpace(RestorePlan plan, RestoreOutcome outcome) throws IOException {
        if (plan.unfinished().isEmpty())
            return;
        SortedMap<Integer, DiskReport> disks = measurements.measureDisks(true);
        ClusterImage image = context.image();
        for (BrokerImage broker : image.brokers().all()) {
            if (!disks.containsKey(broker.id()))
                outcome.warn("Broker " + broker.id() + " is down, so the space on its disks is not checked.");
        }
        new SpaceForecast(plan.unfinished(), image, disks)
                .requireRoom("The restore does not fit, and has changed nothing.");
    }

    /** Checks that no share group would read a topic before it has its offsets there. */
    private void checkGroups(RestorePlan plan, RestoreOutcome outcome, BackupJob job) throws IOException {
        if (plan.unfinished().isEmpty() || plan.point().getOffsetsCount() == 0)
            return;
        RestoreStep.Builder step = RestoreStep.newBuilder().setPhase(RestoreStep.Phase.CHECK_GROUPS)
                .setPoint(PointName.of(plan.point()).toString());
        plan.unfinished().forEach(each -> step.putNamesBySavedId(each.savedId().toString(), each.name()));
        List<String> subscribed;
        try {
            subscribed = steps
                    .run(job, BackupRequest.newBuilder().setRestoreStep(step.build().toByteString()))
                    .getSubscribedGroupsList();
        } catch (IOException e) {
            job.checkCancelled();
            outcome.warn("The members of share groups are not checked. " + e.getMessage());
            return;
        }
        if (!subscribed.isEmpty())
            throw new IOException(
                    "The restore has changed nothing, since members of these share groups subscribe"
                            + " to one of its topics: " + RestorePlan.listOf(subscribed)
                            + ". Stop them, choose another name with"
                            + " --as, or restore the records without any offsets with --skip-offsets.");
    }

    /** On any thread. */
    public UnfinishedRestores unfinished(ClusterImage image) {
        Set<String> running = runningTopics;
        UnfinishedRestores.Builder restores = UnfinishedRestores.newBuilder();
        for (MirroredTopicChanged each : image.mirrors().beingRestored()) {
            String name = Objects.requireNonNull(image.topics().topic(UuidValues.toUuid(each.getTopicId())))
                    .name();
            boolean isRunning = running.contains(name);
            if (isRunning)
                restores.setRunningTotal(restores.getRunningTotal() + 1);
            if ((isRunning ? restores.getRunningList() : restores.getOthersList()).size() < MAX_LISTED)
                (isRunning ? restores.addRunningBuilder() : restores.addOthersBuilder()).setTopic(name)
                        .setPoint(each.getRestorePoint());
        }
        return restores.build();
    }
}

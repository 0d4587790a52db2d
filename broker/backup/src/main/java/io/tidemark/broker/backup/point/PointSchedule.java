package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.JobQueue;
import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.BackupKeys;
import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SecretCipher;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.task.Backoff;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes restore points when they are due or requested, and expires old ones. The coordinator is the lowest unfenced
 * broker; if two take themselves for it, the store and the metadata accept only one's point. The jobs of one queue
 * change it, and any thread may read it.
 */
public final class PointSchedule {
    private static final int MAX_ATTEMPTS = 5;
    private static final int RETRY_MS = 500;
    private static final int FIRST_BACKOFF_MS = 2_000;
    private static final int MAX_BACKOFF_MS = 60_000;
    private static final int MAX_NAMED_TOPICS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(PointSchedule.class);

    /** Downloads and checks all of a point. */
    public interface Verification {
        boolean isIntact(BackupJob job, RestorePoint point) throws IOException;
    }

    private record MadePoint(PointPlan plan, RestorePoint point) {}

    /**
     * Why a point or an expiry has failed, with the state of the cluster at that time. The broker may make no further
     * attempt for a long time, so a later point of another coordinator ends the problem too, and so does a raised
     * level.
     */
    record BackupProblem(String text, PointIdentity newestPoint, int metadataVersion) {
        static final BackupProblem NONE = of("", ClusterImage.EMPTY);

        static BackupProblem of(String text, ClusterImage image) {
            return new BackupProblem(text, image.backup().getNewest(),
                    image.features().level(KnownFeatures.METADATA_VERSION));
        }

        /** Returns the text, or an empty one if the problem is out of date. */
        String textAt(ClusterImage image) {
            return equals(of(text, image)) ? text : "";
        }
    }

    private final BackupContext context;
    private final BrokerSteps brokers;
    private final PointAges ages;
    private final PointRetention retention;
    private final PointPlanner planner;
    private final Optional<SecretCipher> cipher;
    private final Backoff backoff;
    private final long startedMs;
    private final AtomicLong failures = new AtomicLong();
    private volatile BackupProblem problem = BackupProblem.NONE;
    private volatile long notBeforeMs;

    public PointSchedule(BackupContext context, Verification verification) {
        this.context = context;
        brokers = new BrokerSteps(context);
        ages = new PointAges(context.clock(), context.config(BackupKeys.BACKUP_INTERVAL_MS));
        retention = new PointRetention(context, brokers, ages, verification);
        planner = new PointPlanner(context, brokers);
        cipher = context.config(BackupKeys.BACKUP_PASSPHRASE).map(SecretCipher::new);
        backoff = new Backoff(context.broker().randomness(), FIRST_BACKOFF_MS, MAX_BACKOFF_MS);
        startedMs = context.clock().monotonicMs();
        notBeforeMs = startedMs;
    }

    /** Returns -1 if all brokers are fenced. */
    public int coordinatorId() {
        return BrokerSteps.unfencedBrokers(context.image()).stream().min(Integer::compare).orElse(-1);
    }

    /** Returns the age of the newest point; before the first one, that of this process if there is anything to save. */
    public long ageMs() {
        ClusterImage image = context.image();
        if (image.backup().hasNewest())
            return ages.observe(image.backup().getNewest());
        return image.topics().size() == 0 ? 0 : context.clock().monotonicMs() - startedMs;
    }

    /**
     * Called every second on each broker, which so learns when the points are made. A new cluster begins no history while
     * it is empty or being restored.
     */
    public boolean isDue() {
        long ageMs = ageMs();
        long intervalMs = context.config(BackupKeys.BACKUP_INTERVAL_MS);
        ClusterImage image = context.image();
        if (intervalMs == 0 || coordinatorId() != context.brokerId()
                || context.clock().monotonicMs() < notBeforeMs)
            return false;
        return image.backup().hasNewest() ? ageMs >= intervalMs || ages.isUndated(image.backup().getNewest())
                : image.topics().all().stream().anyMatch(each -> !InternalTopics.isInternal(each.name())
                        && !image.mirrors().isBeingRestored(each.id()));
    }

    /** Why the last point or expiry has failed; empty if neither has, or if that is out of date. */
    public String problem() {
        return problem.textAt(context.image());
    }

    /** Why points stay longer than the configured time; empty if none does. */
    public String longerRetention() {
        return retention.notice();
    }

    public long failures() {
        return failures.get();
    }

    /** Makes a point that is due, as the body of a job. */
    public BackupResponse createDue(BackupJob job) throws IOException {
        return create(job, false);
    }

    /** Makes a point that an operator has asked for, as the body of a job. */
    public BackupResponse createRequested(BackupJob job, boolean isFull) throws IOException {
        retention.onRequest();
        return create(job, isFull);
    }

    private BackupResponse create(BackupJob job, boolean isFull) throws IOException {
        long beganMs = context.clock().monotonicMs();
        MadePoint made;
        List<String> warnings;
        try {
            made = attempt(job, isFull);
            warnings = warningsOf(made);
        } catch (IOException | RuntimeException e) {
            failures.incrementAndGet();
            notBeforeMs = context.clock().monotonicMs() + backoff.nextMs();
            report("Failed to make a restore point. ", e);
            throw e;
        }
        RestorePoint point = made.point();
        LOG.info("Completed restore point {} in {} ms: {} partitions with {} bytes, uploaded {} bytes",
                PointName.of(point),
                context.clock().monotonicMs() - beganMs, point.getPartitionCount(), point.getRecordBytes(),
                point.getUploadedBytes());
        problem = BackupProblem.NONE;
        backoff.reset();
        // Limits the rate of points even if the wall clock is wrong.
        notBeforeMs = beganMs + Math.min(context.config(BackupKeys.BACKUP_INTERVAL_MS), Integer.MAX_VALUE);
        conclude(job, made);
        return BackupResponse.newBuilder().addPoints(PointCatalog.summaryOf(point)).addAllWarnings(warnings)
                .addAllWarnings(longerRetention().isEmpty() ? List.of() : List.of(longerRetention())).build();
    }

    /** Applies the configured retention time to the points that were made with a longer one, as the body of a job. */
    public BackupResponse expire(BackupJob job, boolean isDryRun) throws IOException {
        requireCoordinator();
        BackupChanged state = planner.requireWriter(job);
        return BackupResponse.newBuilder().setExpiry(retention.shorten(job, state, isDryRun)).build();
    }

    private void requireCoordinator() throws TransientFailure {
        if (coordinatorId() != context.brokerId())
            throw new TransientFailure("Another broker makes the restore points now: try again.");
    }

    private List<String> warningsOf(MadePoint made) throws IOException {
        List<String> warnings = new ArrayList<>();
        made.plan().fork().filter(HistoryFork::hasParent).map(ForkSurvey::ofOrigin).ifPresent(warnings::add);
        if (!made.plan().lostObjects().isEmpty())
            warnings.add(DamageMemory.describeReplaced(made.plan().lostObjects(), made.plan().name()));
        warnings.forEach(each -> LOG.warn("{}", each));
        if (made.point().getOmittedSecretCount() > 0)
            warnings.add("The point lacks the users, mirrors and secret configs: set backup.passphrase.");
        for (String each : undeletedOutside(made.point()))
            warnings.add("The point lacks the topic " + each
                    + ", which was undeleted meanwhile: make another one.");
        return warnings;
    }

    /** Returns the topics that exist again, but were deleted when the point needed them. */
    private List<String> undeletedOutside(RestorePoint point) throws IOException {
        ClusterImage image = context.image();
        Map<String, String> namesById = TopicScope
                .saved(image, context.config(BackupKeys.BACKUP_EXCLUDE_TOPICS)).stream()
                .filter(each -> !image.deletions().of(each.id()).isEmpty())
                .collect(Collectors.toMap(each -> each.id().toString(), TopicImage::name));
        if (!namesById.isEmpty())
            context.reader(point.getHistory()).topicsOf(point)
                    .forEach(each -> namesById.remove(each.getId()));
        return namesById.values().stream().sorted().limit(MAX_NAMED_TOPICS).toList();
    }

    private MadePoint attempt(BackupJob job, boolean isFull) throws IOException {
        for (int attempts = 1;; attempts++) {
            requireCoordinator();
            try {
                return attemptOnce(job, isFull);
            } catch (TransientFailure e) {
                if (attempts == MAX_ATTEMPTS)
                    throw e;
                LOG.debug("Retrying the restore point: {}", e.getMessage());
                job.pause((long) attempts * RETRY_MS);
            }
        }
    }

    private MadePoint attemptOnce(BackupJob job, boolean isFull) throws IOException {
        context.requireLevel();
        PointRun run = new PointRun(context, brokers, cipher, job);
        run.requireLeaders();
        PointPlan plan = planner.plan(job, isFull);
        try {
            return new MadePoint(plan, run.run(plan));
        } catch (IOException e) {
            if (!(e instanceof TransientFailure) && makeRoom(job, plan, e))
                throw new TransientFailure(JobQueue.describe(e));
            if (PointRetention.showsFullStore(e))
                throw new IOException(("The store of backup.url is full (" + JobQueue.describe(e)
                        + "), and nothing in it may be deleted yet: add space, or lower backup.retention.ms. "
                        + longerRetention()).strip(),
                        e);
            throw e;
        }
    }

    private boolean makeRoom(BackupJob job, PointPlan failed, IOException cause) {
        try {
            return retention.makeRoom(job, failed, cause);
        } catch (IOException e) {
            LOG.warn("Failed to free space in the backup. {}", JobQueue.describe(e));
            return false;
        }
    }

    /** The point is complete, whatever fails here. */
    private void conclude(BackupJob job, MadePoint made) {
        new DamageMemory(context).replaced(job, made.plan().lostObjects(), made.point().getNumber());
        try {
            brokers.run(job, PointStep.Errand.RECORD_ORIGIN);
        } catch (IOException e) {
            LOG.warn("Failed to record the brokers' disks as the writers of the backup. {}",
                    JobQueue.describe(e));
        }
        try {
            retention.expire(job, PointSuccession.identityOf(made.point()), made.plan().terms());
        } catch (IOException e) {
            report("Failed to delete expired restore points. ", e);
        }
    }

    private void report(String what, Exception cause) {
        problem = BackupProblem.of(what + JobQueue.describe(cause), context.image());
        LOG.warn("{}", problem.text());
    }
}

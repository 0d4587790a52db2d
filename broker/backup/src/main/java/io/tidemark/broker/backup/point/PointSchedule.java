package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.JobQueue;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.BackupKeys;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointExpiry;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SecretCipher;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.port.Backoff;
import io.tidemark.common.status.BackupResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.kafka.common.internals.Topic;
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

    /** Expiry lists all objects, so it runs only so often in each retention time, but at least hourly. */
    private static final int EXPIRIES_PER_RETENTION = 8;
    private static final long MAX_EXPIRY_INTERVAL_MS = 3_600_000;

    private static final Logger LOG = LoggerFactory.getLogger(PointSchedule.class);

    private final BackupContext context;
    private final BrokerSteps brokers;
    private final Optional<SecretCipher> cipher;
    private final Backoff backoff;
    private final long startedMs;
    private final AtomicLong failures = new AtomicLong();
    private volatile BackupProblem problem = BackupProblem.NONE;
    private volatile long notBeforeMs;
    private long nextExpiryMs;

    public PointSchedule(BackupContext context) {
        this.context = context;
        brokers = new BrokerSteps(context);
        cipher = context.config(BackupKeys.BACKUP_PASSPHRASE).map(SecretCipher::new);
        backoff = new Backoff(context.broker().randomness(), FIRST_BACKOFF_MS, MAX_BACKOFF_MS);
        startedMs = context.clock().monotonicMs();
        notBeforeMs = startedMs;
        nextExpiryMs = startedMs;
    }

    /** Returns -1 if all brokers are fenced. */
    public int coordinatorId() {
        return BrokerSteps.unfencedBrokers(context.image()).stream().min(Integer::compare).orElse(-1);
    }

    /** Returns the age of the newest point; before the first one, that of this process if there is anything to save. */
    public long ageMs() {
        ClusterImage image = context.image();
        if (image.backup().hasNewest())
            return Math.abs(context.clock().wallMs() - image.backup().getNewest().getTimeMs());
        return image.topics().size() == 0 ? 0 : context.clock().monotonicMs() - startedMs;
    }

    /** A new cluster begins no history while it is empty or being restored. */
    public boolean isDue() {
        ClusterImage image = context.image();
        if (coordinatorId() != context.brokerId() || context.clock().monotonicMs() < notBeforeMs)
            return false;
        return image.backup().hasNewest() ? ageMs() >= context.config(BackupKeys.BACKUP_INTERVAL_MS)
                : image.topics().all().stream().anyMatch(each -> !Topic.isInternal(each.name())
                        && !image.mirrors().isBeingRestored(each.id()));
    }

    /** Why the last point or expiry has failed; empty if neither has, or if that is out of date. */
    public String problem() {
        return problem.textAt(context.image());
    }

    public long failures() {
        return failures.get();
    }

    /** Makes a point, as the body of a job. */
    public BackupResponse create(BackupJob job, boolean isFull) throws IOException {
        long beganMs = context.clock().monotonicMs();
        RestorePoint point;
        List<String> undeleted;
        try {
            point = attempt(job, isFull);
            undeleted = undeletedOutside(point);
        } catch (IOException | RuntimeException e) {
            failures.incrementAndGet();
            notBeforeMs = context.clock().monotonicMs() + backoff.nextMs();
            report("Failed to make a restore point. ", e);
            throw e;
        }
        LOG.info("Completed restore point {} in {} ms: {} partitions with {} bytes, uploaded {} bytes",
                PointName.of(point),
                context.clock().monotonicMs() - beganMs, point.getPartitionCount(), point.getRecordBytes(),
                point.getUploadedBytes());
        problem = BackupProblem.NONE;
        backoff.reset();
        // Limits the rate of points even if the wall clock is wrong.
        notBeforeMs = beganMs + Math.min(context.config(BackupKeys.BACKUP_INTERVAL_MS), Integer.MAX_VALUE);
        expire(job, PointName.of(point));
        BackupResponse.Builder response = BackupResponse.newBuilder()
                .addPoints(PointCatalog.summaryOf(point));
        if (point.getOmittedSecretCount() > 0)
            response.addWarnings(
                    "The point lacks the users, mirrors and secret configs: set backup.passphrase.");
        for (String each : undeleted)
            response.addWarnings("The point lacks the topic " + each
                    + ", which was undeleted meanwhile: make another one.");
        return response.build();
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

    private RestorePoint attempt(BackupJob job, boolean isFull) throws IOException {
        for (int attempts = 1;; attempts++) {
            if (coordinatorId() != context.brokerId())
                throw new TransientFailure("Another broker makes the restore points now: try again.");
            try {
                return new PointRun(context, brokers, cipher, job).run(isFull);
            } catch (TransientFailure e) {
                if (attempts == MAX_ATTEMPTS)
                    throw e;
                LOG.debug("Retrying the restore point: {}", e.getMessage());
                job.pause((long) attempts * RETRY_MS);
            }
        }
    }

    private void expire(BackupJob job, PointName newest) {
        long retentionMs = context.config(BackupKeys.BACKUP_RETENTION_MS);
        if (retentionMs < 0 || context.clock().monotonicMs() < nextExpiryMs)
            return;
        job.enter("Deleting expired points", 0);
        try {
            new PointExpiry(context.store()).run(newest, oldestInUse(newest),
                    context.clock().agreedMs() - retentionMs);
            nextExpiryMs = context.clock().monotonicMs()
                    + Math.min(retentionMs / EXPIRIES_PER_RETENTION, MAX_EXPIRY_INTERVAL_MS);
        } catch (IOException e) {
            report("Failed to delete expired restore points. ", e);
        }
    }

    /** Returns the number of the oldest point that an unfinished restore into this cluster needs, or the newest. */
    private long oldestInUse(PointName newest) throws IOException {
        long oldest = newest.number();
        for (MirroredTopicChanged each : context.image().mirrors().beingRestored()) {
            PointName used = PointName.parse(each.getRestorePoint());
            if (used.history().equals(newest.history()))
                oldest = Math.min(oldest, used.number());
        }
        return oldest;
    }

    private void report(String what, Exception cause) {
        problem = BackupProblem.of(what + JobQueue.describe(cause), context.image());
        LOG.warn("{}", problem.text());
    }
}

package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.store.BackupKeys;
import io.tidemark.broker.backup.store.KeptPoints;
import io.tidemark.broker.backup.store.PointExpiry;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.PointTerms;
import io.tidemark.broker.backup.store.RetentionChanges;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.port.Disk;
import io.tidemark.common.status.ExpirySummary;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/** Decides what may leave the store, after a point and after a failed attempt. Used by the jobs of one queue. */
final class PointRetention {
    /** Expiry lists all objects, so it runs only so often in each retention time, but at least hourly. */
    private static final int EXPIRIES_PER_RETENTION = 8;
    private static final long MAX_EXPIRY_INTERVAL_MS = 3_600_000;

    /** S3 has no error code for a full bucket; these are parts of those of other stores. */
    private static final Pattern FULL_BUCKET = Pattern.compile("QuotaExceeded|StorageFull|HTTP status 507");

    private final BackupContext context;
    private final BrokerSteps brokers;
    private final PointAges ages;
    private final PointSchedule.Verification verification;
    private final long retentionMs;
    private final DiscardPace discards;
    private long nextExpiryMs;
    private long nextRescueMs;
    private volatile String notice = "";

    PointRetention(BackupContext context, BrokerSteps brokers, PointAges ages,
            PointSchedule.Verification verification) {
        this.context = context;
        this.brokers = brokers;
        this.ages = ages;
        this.verification = verification;
        retentionMs = context.config(BackupKeys.BACKUP_RETENTION_MS);
        nextExpiryMs = context.clock().monotonicMs();
        nextRescueMs = nextExpiryMs;
        discards = new DiscardPace(context.clock());
    }

    /** Called before the attempts at a point that an operator has asked for. */
    void onRequest() {
        discards.onRequest();
    }

    /** Why the last expiry has kept points beyond the configured time; empty if it has not. On any thread. */
    String notice() {
        return notice;
    }

    /** @param newest a point that this cluster has just completed */
    void expire(BackupJob job, PointIdentity newest, PointTerms terms) throws IOException {
        if (retentionMs < 0 || context.clock().monotonicMs() < nextExpiryMs)
            return;
        delete(job, newest, lastExpiredForAll(newest, terms));
        nextExpiryMs = afterExpiryInterval();
    }

    /** Applies the configured time to all points so far, as the operator of the history's writer has asked. */
    ExpirySummary shorten(BackupJob job, BackupChanged state, boolean isDryRun) throws IOException {
        if (retentionMs < 0)
            throw new IOException(
                    "With backup.retention.ms=-1 no point expires: set a time on all brokers first.");
        PointName newest = PointName.of(state.getNewest());
        long base = lastExpired(state.getNewest());
        if (!DamageMemory.describeUnreplaced(state).isEmpty() || !mayExpireBefore(job, base, newest))
            throw new IOException("The newest restore point " + newest
                    + " is damaged, so the earlier ones stay: run 'tidemark backup create' first.");
        List<PointName> before = pointsOf(newest);
        List<Long> exempt = new KeptPoints(context.catalog()).before(newest);
        if (!isDryRun) {
            // In this order, since the store may be full.
            delete(job, state.getNewest(), base);
            new RetentionChanges(context.store(), newest.history()).publish(newest.number(), retentionMs);
            notice = describeKept(state.getNewest(), exempt, base).strip();
        }
        List<PointName> kept = isDryRun
                ? before.stream().filter(each -> each.number() >= base || exempt.contains(each.number()))
                        .toList()
                : pointsOf(newest);
        return ExpirySummary.newBuilder().setPointCount(before.size() - kept.size())
                .setOldestPoint(kept.stream().findFirst().orElse(newest).toString()).build();
    }

    private List<PointName> pointsOf(PointName newest) throws IOException {
        return context.catalog().list().getOrDefault(newest.history(), List.of());
    }

    /** Frees space after an attempt has failed, since a full store accepts no point; returns whether it has. */
    boolean makeRoom(BackupJob job, PointPlan failed, IOException cause) throws IOException {
        if (retentionMs < 0)
            return false;
        return expireBefore(job, failed) || (showsFullStore(cause) && discardUploads(job, failed.name()));
    }

    static boolean showsFullStore(IOException failure) {
        return Disk.lackedSpace(failure) || FULL_BUCKET.matcher(String.valueOf(failure.getMessage())).find();
    }

    private boolean expireBefore(BackupJob job, PointPlan failed) throws IOException {
        BackupChanged state = context.image().backup();
        PointName newest = PointName.of(state.getNewest());
        // With a damaged newest point, an expired one may be the last that can be restored.
        if (!newest.next().equals(failed.name()) || !failed.lostObjects().isEmpty()
                || context.clock().monotonicMs() < nextRescueMs
                || context.catalog().findIntact(newest).isEmpty())
            return false;
        long base = lastExpiredForAll(state.getNewest(), failed.terms());
        if (base == 0)
            return false;
        nextRescueMs = afterExpiryInterval();
        return mayExpireBefore(job, base, newest) && delete(job, state.getNewest(), base);
    }

    /** A point that was not just made is verified before it becomes the only one. */
    private boolean mayExpireBefore(BackupJob job, long base, PointName newest) throws IOException {
        return base != newest.number() || !context.catalog().has(newest.previous())
                || verification.isIntact(job, context.catalog().read(newest));
    }

    /**
     * The uploads of a deleted topic, or of a broker that has restarted, are of no use. They would expire only after
     * the point that they keep from being made.
     */
    private boolean discardUploads(BackupJob job, PointName unfinished) throws IOException {
        Set<Uuid> topics = TopicScope.savedIds(context.image(),
                context.config(BackupKeys.BACKUP_EXCLUDE_TOPICS));
        if (!discards.isDue(unfinished, topics))
            return false;
        List<Integer> done = brokers.run(job, PointStep.Errand.FORGET_UPLOADS).getErrandBrokersList();
        // A broker that was unfenced meanwhile may still count on its uploads.
        if (!done.containsAll(BrokerSteps.unfencedBrokers(context.image())))
            return false;
        discards.onDiscarded(unfinished, topics);
        return new PointExpiry(context.store()).discardUploads(unfinished);
    }

    private boolean delete(BackupJob job, PointIdentity newest, long base) throws IOException {
        job.enter("Deleting expired points", 0);
        PointExpiry.ExpiryResult result = new PointExpiry(context.store()).run(PointName.of(newest), base);
        new DamageMemory(context).expiredBefore(job, result.oldestKept());
        return result.hasDeleted();
    }

    private long afterExpiryInterval() {
        return context.clock().monotonicMs()
                + Math.min(retentionMs / EXPIRIES_PER_RETENTION, MAX_EXPIRY_INTERVAL_MS);
    }

    /** As {@link #lastExpired}, but also by the times with which the points were made. */
    private long lastExpiredForAll(PointIdentity newest, PointTerms terms) throws IOException {
        PromisedRetention.ExpiryLimit limit = new PromisedRetention(context.catalog(), ages, newest, terms)
                .limit(lastExpired(newest));
        notice = (limit.notice() + describeKept(newest, terms.getKeptPointsList(), limit.base())).strip();
        return limit.base();
    }

    private static String describeKept(PointIdentity newest, List<Long> kept, long base) {
        List<Long> expired = kept.stream().filter(each -> each < base).toList();
        if (expired.isEmpty())
            return "";
        PointName oldest = new PointName(newest.getHistory(), expired.getFirst());
        return " The point " + oldest
                + (expired.size() > 1 ? " and " + (expired.size() - 1) + " more stay" : " stays")
                + ", since all brokers were rebooted or moved after it, which a copy of the cluster would show too. "
                + "If this cluster is the original, delete the object " + oldest.objectName()
                + " in the store.";
    }

    /** Returns the number of the last point before which nothing is needed by the configured time, or 0. */
    private long lastExpired(PointIdentity newest) throws IOException {
        long base = ages.lastAsOldAs(retentionMs, newest, context.catalog());
        if (base == 0)
            return 0;
        for (MirroredTopicChanged each : context.image().mirrors().beingRestored()) {
            PointName used = PointName.parse(each.getRestorePoint());
            // A repeated restore up to a time must find the same ends, for which it reads the previous point too.
            if (used.history().equals(newest.getHistory()))
                base = Math.min(base, used.number() - (each.hasRestoredUntilMs() ? 1 : 0));
        }
        return Math.min(base,
                ages.lastUnclaimed(context.catalog().forks().branchesOf(newest.getHistory()), newest,
                        context.catalog()));
    }
}

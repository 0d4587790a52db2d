package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.store.BackupKeys;
import io.tidemark.broker.backup.store.PointExpiry;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides what may leave the store, after a point and after a failed attempt. Used by the jobs of one queue. */
final class PointRetention {
    /** Expiry lists all objects, so it runs only so often in each retention time, but at least hourly. */
    private static final int EXPIRIES_PER_RETENTION = 8;
    private static final long MAX_EXPIRY_INTERVAL_MS = 3_600_000;

    /** S3 has no error code for a full bucket; these are parts of those of other stores. */
    private static final Pattern FULL_BUCKET = Pattern.compile("QuotaExceeded|StorageFull|HTTP status 507");

    private final BackupContext context;
    private final BrokerErrands errands;
    private final PointAges ages;
    private final PointSchedule.Verification verification;
    private final long retentionMs;
    private long nextExpiryMs;
    private long nextRescueMs;
    private @Nullable PointName discarded;

    PointRetention(BackupContext context, BrokerErrands errands, PointAges ages,
            PointSchedule.Verification verification) {
        this.context = context;
        this.errands = errands;
        this.ages = ages;
        this.verification = verification;
        retentionMs = context.config(BackupKeys.BACKUP_RETENTION_MS);
        nextExpiryMs = context.clock().monotonicMs();
        nextRescueMs = nextExpiryMs;
    }

    /** @param newest a point that this cluster has just completed */
    void expire(BackupJob job, PointIdentity newest) throws IOException {
        if (retentionMs < 0 || context.clock().monotonicMs() < nextExpiryMs)
            return;
        delete(job, newest, lastExpired(newest));
        nextExpiryMs = afterExpiryInterval();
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
        long base = lastExpired(state.getNewest());
        if (base == 0)
            return false;
        nextRescueMs = afterExpiryInterval();
        if (base == newest.number() && context.catalog().has(newest.previous())
                && !verification.isIntact(job, context.catalog().read(newest)))
            return false;
        return delete(job, state.getNewest(), base);
    }

    /**
     * Brokers that have restarted cannot reuse their uploads, which expire only after the point that they keep from being
     * made. This happens once for each point, so that a store that is too small is not filled again and again.
     */
    private boolean discardUploads(BackupJob job, PointName unfinished) throws IOException {
        if (unfinished.equals(discarded)
                || !errands.isDoneByAll(errands.run(job, PointStep.Errand.FORGET_UPLOADS)))
            return false;
        discarded = unfinished;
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

    /** Returns the number of the last point before which nothing is needed, or 0. */
    private long lastExpired(PointIdentity newest) throws IOException {
        long base = ages.lastAsOldAs(retentionMs, newest, context.catalog());
        if (base == 0)
            return 0;
        for (MirroredTopicChanged each : context.image().mirrors().beingRestored()) {
            PointName used = PointName.parse(each.getRestorePoint());
            if (used.history().equals(newest.getHistory()))
                base = Math.min(base, used.number());
        }
        return Math.min(base,
                ages.lastUnclaimed(context.catalog().forks().branchesOf(newest.getHistory()), newest,
                        context.catalog()));
    }
}

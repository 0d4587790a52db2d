package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.store.ObjectAudit;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.metadata.image.LostObjects;
import io.tidemark.common.metadata.record.LostObject;
import java.io.IOException;
import java.util.List;

/** Looks for lost objects before a point builds on its predecessor. Used by the jobs of one queue. */
final class DamageSearch {
    /** An audit lists all objects, so that of a larger backup runs only hourly. */
    private static final long SMALL_BACKUP_BYTES = 32L << 30;
    private static final long AUDIT_INTERVAL_MS = 3_600_000;

    private final BackupContext context;
    private long nextAuditMs;

    DamageSearch(BackupContext context) {
        this.context = context;
        nextAuditMs = context.clock().monotonicMs();
    }

    /** Returns the objects that the successor of the newest point must not share: those that are known, and new ones. */
    List<LostObject> run(BackupJob job, PointName newest) throws IOException {
        List<LostObject> found = List.of();
        RestorePoint point = context.catalog().findIntact(newest).orElse(null);
        if (point != null
                && (point.getRecordBytes() <= SMALL_BACKUP_BYTES
                        || context.clock().monotonicMs() >= nextAuditMs)) {
            job.enter("Checking the objects of " + newest, 0);
            found = new DamageMemory(context).report(job, newest.number(),
                    new ObjectAudit(context.store(), point).run());
            nextAuditMs = context.clock().monotonicMs() + AUDIT_INTERVAL_MS;
        }
        // A controller of an earlier release has not recorded what was found.
        return LostObjects.updated(DamageMemory.unreplaced(context.image().backup()), found, List.of());
    }
}

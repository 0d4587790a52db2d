package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.BackupKeys;
import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.KeptPoints;
import io.tidemark.broker.backup.store.ObjectAudit;
import io.tidemark.broker.backup.store.ObjectLoss;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.PointTerms;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.LostObjects;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.LostObject;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.mirror.BackupChange;
import io.tidemark.common.mirror.PointAttempt;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Decides the name of the next point and what it builds on, and records the attempt. Used by the jobs of one queue. */
final class PointPlanner {
    /** An audit lists all objects, so that of a larger backup runs only hourly. */
    private static final long SMALL_BACKUP_BYTES = 32L << 30;
    private static final long AUDIT_INTERVAL_MS = 3_600_000;

    private final BackupContext context;
    private final BrokerSteps brokers;
    private final PointSuccession succession;
    private long nextAuditMs;

    PointPlanner(BackupContext context, BrokerSteps brokers) {
        this.context = context;
        this.brokers = brokers;
        succession = new PointSuccession(context.catalog(), context.broker().randomness());
        nextAuditMs = context.clock().monotonicMs();
    }

    PointPlan plan(BackupJob job, boolean isFull) throws IOException {
        ClusterImage image = context.synchronize(job);
        BackupChanged state = image.backup();
        StepResult origins = brokers.run(job, PointStep.Errand.REPORT_ORIGIN);
        Optional<String> evidence = evidenceOfCopy(origins);
        Optional<HistoryFork.Cause> cause = succession.causeOfFork(state, QuorumRecovery.id(image),
                evidence.isPresent());
        // Only now, so that a point of this cluster that arrives late is not taken for another one's.
        adopt(job, succession.unrecorded(state));
        if (state.hasNewest() && cause.isPresent() && !isFull)
            requireMounted();
        boolean continues = state.hasNewest() && cause.isEmpty();
        PointStep.Builder step = continues ? succession.next(state) : succession.first(state);
        List<LostObject> lost = continues ? findLostObjects(job, PointName.of(state.getNewest())) : List.of();
        if (isFull || lost.size() >= LostObjects.MAX_OBJECTS)
            step.clearParentAttempt();
        step.addAllLostObjects(lost.stream().map(ObjectLoss::idOf).toList());
        PointTerms own = PointTerms.newBuilder()
                .setRetentionMs(context.config(BackupKeys.BACKUP_RETENTION_MS))
                .addAllMounts(origins.getMountsList()).addAllPlaces(origins.getPlacesList()).build();
        PointTerms terms = continues
                ? new KeptPoints(context.catalog()).addTo(own, PointName.of(state.getNewest())) : own;
        return new PointPlan(begin(job, step, state),
                cause.map(each -> forkOf(step.getHistory(), image, each, evidence.orElse(""))), lost, terms);
    }

    /** Returns the metadata, unless the next point would not continue the history of its newest one. */
    BackupChanged requireWriter(BackupJob job) throws IOException {
        ClusterImage image = context.synchronize(job);
        boolean isCopy = evidenceOfCopy(brokers.run(job, PointStep.Errand.REPORT_ORIGIN)).isPresent();
        if (!image.backup().hasNewest()
                || succession.causeOfFork(image.backup(), QuorumRecovery.id(image), isCopy).isPresent())
            throw new IOException("This cluster has no history that only it writes, so it deletes no point. "
                    + "'tidemark backup create' begins one.");
        return image.backup();
    }

    /**
     * Says why the cluster is a copy. One broker on its original disks refutes that, since the disks of the others may
     * have been replaced. A broker with new disks shows nothing.
     */
    static Optional<String> evidenceOfCopy(StepResult origins) {
        return origins.getOriginalBrokersCount() > 0 ? Optional.empty()
                : origins.getEvidenceOfCopiesList().stream().findFirst();
    }

    /** Returns the objects that the successor of the newest point must not share: those that are known, and new ones. */
    private List<LostObject> findLostObjects(BackupJob job, PointName newest) throws IOException {
        List<LostObject> found = List.of();
        RestorePoint point = context.catalog().findIntact(newest).orElse(null);
        if (point != null && (point.getRecordBytes() <= SMALL_BACKUP_BYTES
                || context.clock().monotonicMs() >= nextAuditMs)) {
            job.enter("Checking the objects of " + newest, 0);
            found = new DamageMemory(context).report(job, newest.number(),
                    new ObjectAudit(context.store(), point).run());
            nextAuditMs = context.clock().monotonicMs() + AUDIT_INTERVAL_MS;
        }
        // The metadata lacks what was found if the controllers have failed to record it.
        return LostObjects.updated(DamageMemory.unreplaced(context.image().backup()), found, List.of());
    }

    private void adopt(BackupJob job, Optional<PointIdentity> unrecorded) throws IOException {
        if (unrecorded.isEmpty())
            return;
        context.change(job, BackupChange.newBuilder().setComplete(unrecorded.get()));
        throw new TransientFailure("An earlier attempt has completed a restore point meanwhile.");
    }

    /** After a restart, only the metadata can tell an empty mount point from a new store. */
    private void requireMounted() throws IOException {
        if (context.config(BackupKeys.BACKUP_URL)
                .orElseThrow() instanceof RemoteStorageUrl.Directory directory
                && context.catalog().list().isEmpty())
            throw new IOException("The directory " + directory.path()
                    + " of backup.url has none of this cluster's restore points: mount its file system, "
                    + "or begin a new history there with 'tidemark backup create --full'.");
    }

    private PointStep begin(BackupJob job, PointStep.Builder step, BackupChanged state) throws IOException {
        step.setAttempt(context.broker().randomness().nextLong())
                .setExcludedTopics(context.config(BackupKeys.BACKUP_EXCLUDE_TOPICS))
                .setMaxPauseMs(context.config(BackupKeys.BACKUP_COMMIT_PAUSE_MAX_MS));
        context.change(job,
                BackupChange.newBuilder().setBegin(PointAttempt.newBuilder().setNewest(state.getNewest())
                        .setAttempt(PointIdentity.newBuilder().setHistory(step.getHistory())
                                .setNumber(step.getNumber())
                                .setAttempt(step.getAttempt()))));
        return step.build();
    }

    private HistoryFork forkOf(String history, ClusterImage image, HistoryFork.Cause cause, String evidence) {
        PointIdentity parent = image.backup().getNewest();
        return new HistoryFork(JsonObject.FORMAT, history,
                image.backup().hasNewest() ? parent.getHistory() : HistoryFork.NO_PARENT, parent.getNumber(),
                cause,
                evidence, QuorumRecovery.id(image), context.config(BackupKeys.BACKUP_RETENTION_MS),
                context.clock().agreedMs());
    }
}

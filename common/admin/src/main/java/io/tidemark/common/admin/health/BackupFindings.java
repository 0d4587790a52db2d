package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.BackupStatus;
import java.util.List;
import java.util.Optional;

/** Reports a backup that is failing or late. It is a notice, so that it never holds up a rolling restart. */
final class BackupFindings {
    /** A point is late after two intervals and this time, as in the alert TidemarkBackupLate. */
    private static final long GRACE_MS = 600_000;

    private BackupFindings() {}

    /** Only the coordinator counts: a former one still has its last problem. */
    static List<HealthFinding> of(ObservedCluster cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.reported().getBackup().getStatus().getCoordinatorId() == node.id())
                .flatMap(node -> of(node.reported().getBackup().getStatus()).stream()).limit(1).toList();
    }

    private static Optional<HealthFinding> of(BackupStatus status) {
        if (!status.getProblem().isEmpty())
            return Optional.of(finding("backupFailing", "The backup is failing", status));
        boolean isLate = status.getIntervalMs() > 0
                && (status.getNewestAgeMs() - GRACE_MS) / 2 > status.getIntervalMs();
        return isLate ? Optional.of(finding("backupLate", "The backup is late", status)) : Optional.empty();
    }

    private static HealthFinding finding(String code, String problem, BackupStatus status) {
        String newest = status.getNewestPoint().isEmpty() ? "it has no restore point"
                : "its newest restore point is " + Wording.duration(status.getNewestAgeMs()) + " old";
        return new HealthFinding(code, Severity.NOTICE, Subject.CLUSTER, null, problem + "; " + newest + ".",
                status.getProblem(), "See 'tidemark backup status'.");
    }
}

package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.BackupPart;
import io.tidemark.common.status.BackupStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports a backup that is failing, late, damaged or forked. These are notices, so that they never hold up a rolling restart. */
final class BackupFindings {
    /** A point is late after two intervals and this time, as in the alert TidemarkBackupLate. */
    private static final long GRACE_MS = 600_000;

    private static final String APART = "Give each copy of a cluster a backup.url of its own; 'tidemark backup list' shows the histories.";

    private BackupFindings() {}

    /** Only the coordinator counts: a former one still has its last problem. */
    static List<HealthFinding> of(ObservedCluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> Stream.of(node.part(BackupPart.class).getBackup().getStatus())
                        .filter(status -> status.getCoordinatorId() == node.id()))
                .flatMap(BackupFindings::of)
                .collect(Collectors.toMap(HealthFinding::code, each -> each, (first, _) -> first,
                        LinkedHashMap::new))
                .values().stream().toList();
    }

    private static Stream<HealthFinding> of(BackupStatus status) {
        // Without expiry, this notice would never end.
        String earlierDamage = status.getRetentionMs() < 0 ? "" : status.getEarlierDamage();
        return Stream.of(ofSchedule(status),
                notice("backupDamaged", "The backup is damaged.", status.getDamage(),
                        "Run 'tidemark backup create'."),
                notice("backupEarlierPointsDamaged", "Earlier restore points are damaged.", earlierDamage,
                        "Check a point with 'tidemark backup verify --point' before you rely on it."),
                notice("backupNewHistory", "The backup has begun a new history.", status.getNewHistory(),
                        APART),
                notice("backupSecondWriter", "The backup has a second writer.", status.getSecondWriter(),
                        APART),
                notice("backupKeptLonger", "Restore points stay longer than backup.retention.ms.",
                        status.getLongerRetention(), "'tidemark backup list' shows them."))
                .flatMap(Optional::stream);
    }

    private static Optional<HealthFinding> notice(String code, String problem, String detail, String advice) {
        return detail.isEmpty() ? Optional.empty()
                : Optional.of(new HealthFinding(code, Severity.NOTICE, Subject.CLUSTER, null, problem, detail,
                        advice));
    }

    private static Optional<HealthFinding> ofSchedule(BackupStatus status) {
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

package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.BackupPart;
import io.tidemark.common.status.BackupStatus;
import io.tidemark.common.status.UnfinishedRestores;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the state of the backup and of restores, as the brokers describe it. */
final class BackupFindings {
    /** A point is late after two intervals and this time, as in the alert TidemarkBackupLate. */
    private static final long GRACE_MS = 600_000;

    private static final String APART = "Give each copy of a cluster a backup.url of its own; 'tidemark backup list' shows the histories.";

    private BackupFindings() {}

    /**
     * Reports a backup that is failing, late, damaged or forked. These are notices, so that they never hold up a
     * rolling restart. A former coordinator still has its last problem, so only the present one counts.
     */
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

    /**
     * Reports the topics that an unfinished restore leaves read-only: as a notice while the restore runs, and as a
     * fault once it has stopped. Only the broker that runs a restore has its state, so its report counts.
     */
    static List<HealthFinding> ofRestores(ObservedCluster cluster) {
        return cluster.nodes().stream().filter(node -> !node.isFenced())
                .map(node -> node.part(BackupPart.class).getBackup().getStatus())
                .filter(BackupStatus::hasRestores)
                .max(Comparator.comparingInt(status -> status.getRestores().getRunningTotal()))
                .map(BackupFindings::ofRestores).orElse(List.of());
    }

    private static List<HealthFinding> ofRestores(BackupStatus status) {
        UnfinishedRestores restores = status.getRestores();
        List<HealthFinding> findings = new ArrayList<>();
        int stopped = status.getRestoringTopicCount() - restores.getRunningTotal();
        if (stopped > 0)
            findings.add(new HealthFinding("restoreUnfinished", Severity.DEGRADED, Subject.CLUSTER, null,
                    "An unfinished restore leaves " + names(stopped, restores.getOthersList())
                            + " read-only.",
                    "The restore has failed or was interrupted, and is no longer running.",
                    "Repeat its 'tidemark backup restore' command" + withPoint(restores.getOthersList())
                            + ", and add --skip-damaged if objects are lost. "
                            + "To give it up, or to restore another point instead, delete "
                            + (stopped == 1 ? "the topic." : "the topics.")));
        if (restores.getRunningTotal() > 0)
            findings.add(new HealthFinding("restoreRunning", Severity.NOTICE, Subject.CLUSTER, null,
                    "A restore is filling " + names(restores.getRunningTotal(), restores.getRunningList())
                            + ".",
                    "Clients cannot write there until it has finished.", ""));
        return findings;
    }

    /** A client may not be allowed to see the names. */
    private static String names(int count, List<UnfinishedRestores.Entry> entries) {
        List<String> examples = entries.stream().map(UnfinishedRestores.Entry::getTopic).sorted()
                .limit(PartitionNames.MAX_EXAMPLES).toList();
        return examples.isEmpty() ? ConsoleText.count(count, "topic")
                : (count == 1 ? "the topic " : "") + new PartitionNames(count, examples).counted("topic");
    }

    private static String withPoint(List<UnfinishedRestores.Entry> entries) {
        List<String> points = entries.stream().map(UnfinishedRestores.Entry::getPoint).distinct().toList();
        return points.size() == 1 ? " (for the point " + points.getFirst() + ")" : "";
    }
}

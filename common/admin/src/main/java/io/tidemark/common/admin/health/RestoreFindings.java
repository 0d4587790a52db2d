package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.status.BackupPart;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.BackupStatus;
import io.tidemark.common.status.UnfinishedRestores;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Reports the topics that an unfinished restore leaves read-only. Only a restore that runs is a notice. */
final class RestoreFindings {
    private RestoreFindings() {}

    /** Only the broker that runs a restore knows of it, so its report counts. */
    static List<HealthFinding> of(ObservedCluster cluster) {
        List<BackupStatus> reports = cluster.nodes().stream().filter(node -> !node.isFenced())
                .map(node -> node.part(BackupPart.class).getBackup()).filter(BackupResponse::hasStatus)
                .map(BackupResponse::getStatus).toList();
        boolean isKnown = reports.stream().allMatch(BackupStatus::hasRestores);
        return reports.stream()
                .max(Comparator.comparingInt((BackupStatus each) -> each.getRestores().getRunningTotal())
                        .thenComparing(BackupStatus::hasRestores))
                .map(each -> of(each, isKnown)).orElse(List.of());
    }

    /** @param isKnown false if a broker of an earlier release may be running a restore */
    private static List<HealthFinding> of(BackupStatus status, boolean isKnown) {
        UnfinishedRestores restores = status.getRestores();
        List<HealthFinding> findings = new ArrayList<>();
        int stopped = status.getRestoringTopicCount() - restores.getRunningTotal();
        if (stopped > 0)
            findings.add(new HealthFinding("restoreUnfinished", isKnown ? Severity.DEGRADED : Severity.NOTICE,
                    Subject.CLUSTER, null,
                    "An unfinished restore leaves " + names(stopped, restores.getOthersList())
                            + " read-only.",
                    isKnown ? "The restore has failed or was interrupted, and is no longer running."
                            : "Brokers of an earlier release do not report whether it is still running.",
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

package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.status.BackupPart;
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
        return cluster.nodes().stream().filter(node -> !node.isFenced())
                .map(node -> node.part(BackupPart.class).getBackup().getStatus())
                .filter(BackupStatus::hasRestores)
                .max(Comparator.comparingInt(status -> status.getRestores().getRunningTotal()))
                .map(RestoreFindings::of).orElse(List.of());
    }

    private static List<HealthFinding> of(BackupStatus status) {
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

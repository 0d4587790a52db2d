package io.tidemark.deploy.recover;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.text.Printable;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a recovery has found and done.
 *
 * @param source the file or directory on {@code sourceNode} whose metadata is used
 * @param writtenAt when that was last written, in ISO 8601
 * @param outcome what has changed and what comes next, for the operator
 */
public record RecoveryResult(String clusterId, long recoveryId, int sourceNode, String source, String writtenAt,
        List<ReportedNode> nodes, List<Integer> voters, int topics, int partitions,
        List<LogDifference> differences,
        StaleSettings mayBeOutOfDate, List<String> warnings, String outcome) {
    /** The most subjects of a difference in the text; the JSON has all. */
    static final int MAX_PRINTED = 20;

    /** @param metadataEndOffset null if the node has no metadata */
    record ReportedNode(int id, int logs, @Nullable Long metadataEndOffset) {
        static ReportedNode of(RecoveryReport report) {
            FoundMetadata metadata = report.metadata();
            return new ReportedNode(report.nodeId(), report.logs().size(),
                    metadata == null ? null : metadata.endOffset());
        }

        String contents() {
            return ConsoleText.count(logs, "log") + " and "
                    + (metadataEndOffset == null ? "no metadata"
                            : "metadata up to offset " + metadataEndOffset);
        }
    }

    record LogDifference(String code, String description, List<String> subjects) {}

    /** Counts what no log can confirm. */
    record StaleSettings(int acls, int scramCredentials, int delegationTokens, int quotas,
            int configuredResources) {}

    static RecoveryResult of(RecoveryPlan plan, String outcome) {
        RecoveryReports reports = plan.reports();
        ClusterImage stale = reports.image();
        ClusterImage image = plan.image();
        List<LogDifference> differences = plan.discrepancies().entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> new LogDifference(each.getKey().code, each.getKey().description,
                        each.getValue()))
                .toList();
        return new RecoveryResult(image.clusterId(), plan.id(), reports.sourceNode(),
                reports.metadata().origin(),
                Instant.ofEpochMilli(reports.metadata().writtenMs()).truncatedTo(ChronoUnit.SECONDS)
                        .toString(),
                reports.all().stream().map(ReportedNode::of).toList(),
                List.copyOf(image.quorum().voters().keySet()),
                image.topics().size(), image.topics().partitionCount(), differences,
                new StaleSettings(stale.access().acls().size(), stale.access().scram().size(),
                        stale.access().tokens().size(),
                        stale.quotas().byEntity().size(), stale.configs().byResource().size()),
                warnings(reports), outcome);
    }

    private static List<String> warnings(RecoveryReports reports) {
        List<String> warnings = new ArrayList<>(reports.problems());
        if (!reports.unreported().isEmpty())
            warnings.add("The disks of " + Wording.named("node", reports.unreported())
                    + " were not read. Newer metadata"
                    + " there is not used, and logs that this metadata does not assign to them are not served: prefer"
                    + " --reports. Partitions wait for their replicas there, unless --without names the node.");
        if (!reports.unreported().isEmpty() && !reports.image().deletions().keptById().isEmpty())
            warnings.add(
                    "Transactions that are open in deleted topics are aborted there if only those disks have"
                            + " their outcomes.");
        reports.image().mirrors().all().stream().filter(each -> !each.getEnded()).forEach(each -> warnings
                .add("Mirror '" + each.getName()
                        + "' is paused. Resume it, unless it has been promoted since."));
        return warnings;
    }

    public void print(PrintWriter out) {
        out.printf("Recovery %d of cluster %s%n", recoveryId, Printable.of(clusterId));
        nodes.forEach(each -> out.printf("  node %d has %s%n", each.id(), each.contents()));
        out.printf("  metadata from %s on node %d%n", ConsoleText.sanitize(source), sourceNode);
        out.printf("  new voters %s, topics %d, partitions %d%n", voters, topics, partitions);
        for (LogDifference each : differences) {
            out.println(each.description() + ":");
            each.subjects().stream().limit(MAX_PRINTED).forEach(subject -> out.println("  " + subject));
            if (each.subjects().size() > MAX_PRINTED)
                out.printf("  and %d more, which --json lists%n", each.subjects().size() - MAX_PRINTED);
        }
        out.printf("Changes after %s are lost, so revoked rights and old passwords may work again. Check:%n",
                writtenAt);
        out.printf(
                "  ACLs %d, SCRAM credentials %d, delegation tokens %d, quotas %d, resources with configs %d%n",
                mayBeOutOfDate.acls(), mayBeOutOfDate.scramCredentials(), mayBeOutOfDate.delegationTokens(),
                mayBeOutOfDate.quotas(), mayBeOutOfDate.configuredResources());
        warnings.forEach(each -> out.println("Warning: " + ConsoleText.sanitize(each)));
        out.println(outcome);
    }
}

package io.tidemark.cli.reassign;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.plan.CopyThrottle;
import io.tidemark.common.admin.plan.Reassignments;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.PartitionJson;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Cancels reassignments, and removes the throttle. */
@Command(name = "cancel", description = "Cancels reassignments in progress: their partitions return to their old replicas. "
        + "Also removes the throttle.", footer = {"", "Example:",
            "  tidemark reassign cancel --topics orders"})
final class CancelCommand extends ConnectingCommand {
    @Option(names = {"--topics",
        "--topic"}, split = ",", paramLabel = "NAME", description = "Only the partitions of these topics (default: all); others keep the limit until they have moved.")
    private Set<String> topics = new TreeSet<>();

    @Option(names = "--dry-run", description = "Show what would be cancelled; change nothing.")
    private boolean isDryRun;

    @Option(names = "--json", description = "One JSON object per line for each partition.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        List<TopicPartition> partitions;
        try (ClusterClient client = options.connect()) {
            Reassignments reassignments = new Reassignments(client);
            partitions = reassignments.all().keySet().stream()
                    .filter(each -> topics.isEmpty() || topics.contains(each.topic()))
                    .sorted(TopicPartitions.BY_NAME)
                    .toList();
            if (!isDryRun) {
                reassignments.cancel(partitions);
                if (topics.isEmpty())
                    new CopyThrottle(client).remove();
                else if (!partitions.isEmpty())
                    releaseThrottle(reassignments);
            }
        }
        print(partitions, out());
        return 0;
    }

    /** The moves are cancelled all the same, and this takes other rights. */
    private void releaseThrottle(Reassignments reassignments) {
        try {
            reassignments.releaseThrottle();
        } catch (CommandException e) {
            err().println(ConsoleText.sanitize("A throttle may remain: " + e.getMessage()
                    + "; 'tidemark reassign watch --remove-throttle' removes it"));
        }
    }

    private void print(List<TopicPartition> partitions, PrintWriter out) {
        if (json) {
            record Line(@Inline PartitionJson partition, boolean dryRun) {}
            JsonLines lines = new JsonLines(out);
            partitions.forEach(each -> lines.write(new Line(PartitionJson.of(each), isDryRun)));
        } else if (partitions.isEmpty()) {
            out.println("No partition is being moved");
        } else {
            out.println((isDryRun ? "This would cancel the moves of " : "Cancelled the moves of ")
                    + ConsoleText.count(partitions.size(), "partition"));
        }
    }
}

package io.tidemark.deploy.log;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.deploy.output.FileCommand;
import io.tidemark.deploy.output.FindingJson;
import io.tidemark.deploy.output.InspectedPath;
import io.tidemark.deploy.output.InspectedText;
import io.tidemark.replication.inspect.Finding;
import io.tidemark.replication.inspect.LogTree;
import io.tidemark.replication.inspect.PartitionFiles;
import io.tidemark.replication.inspect.PartitionSummary;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the offsets of the logs in a directory. */
@Command(name = "offsets", description = "Shows the start and end offsets, recovery point, high watermark, size, timestamps and "
        + "leader epochs of each partition. Read-only, and safe while a node runs.", footer = {"",
            "Example:", "  tidemark log offsets data"})
final class OffsetsCommand extends FileCommand {
    @Parameters(paramLabel = "DIR", description = "A log directory, or the directory of one partition.")
    private Path directory;

    @Option(names = "--json", description = "One JSON document.")
    private boolean json;

    @Override
    protected int run() throws CommandException, IOException {
        LogTree tree = InspectedPath.of(directory).tree();
        List<PartitionSummary> summaries = new ArrayList<>();
        for (PartitionFiles partition : tree.partitions())
            summaries.add(PartitionSummary.of(partition));
        if (json)
            new JsonLines(out()).write(json(tree, summaries));
        else
            writeText(out(), tree, summaries);
        return 0;
    }

    // ---- text

    private static void writeText(PrintWriter out, LogTree tree, List<PartitionSummary> summaries) {
        Path root = tree.path();
        if (root != null) {
            out.println(InspectedText.safe(root.toString()) + ": "
                    + ConsoleText.count(summaries.size(), "partition") + ", "
                    + (tree.stoppedCleanly() ? "stopped cleanly"
                            : "in use, or not stopped cleanly (the next start recovers)"));
            for (Finding finding : tree.damage())
                out.println("  damage: " + InspectedText.finding(finding, root));
        }
        for (int i = 0; i < summaries.size(); i++)
            write(out, summaries.get(i),
                    Objects.requireNonNull(tree.partitions().get(i).directory().getParent()));
    }

    private static void write(PrintWriter out, PartitionSummary partition, Path root) {
        out.println(InspectedText.safe(partition.partition())
                + (partition.topicId() == null ? "" : "  (topic id " + partition.topicId() + ")"));
        out.println("  log start " + partition.logStartOffset() + ", log end " + partition.logEndOffset()
                + ", recovery point " + orUnknown(partition.recoveryPoint()) + ", high watermark "
                + orUnknown(partition.highWatermark()));
        out.println(
                "  " + ConsoleText.count(partition.segments(), "segment") + ", "
                        + ConsoleText.number(partition.bytes())
                        + " bytes");
        if (partition.latestTimestampMs() != null) {
            out.println("  from " + time(partition.earliestTimestampMs()) + " to "
                    + time(partition.latestTimestampMs()));
        }
        if (!partition.epochs().isEmpty())
            out.println("  leader epochs: " + epochs(partition.epochs()));
        for (Finding finding : partition.damage())
            out.println("  damage: " + InspectedText.finding(finding, root));
        for (Finding finding : partition.notes())
            out.println("  note: " + InspectedText.finding(finding, root));
    }

    private static String epochs(List<OffsetAndEpoch> epochs) {
        int shown = Math.min(10, epochs.size());
        String latest = epochs.subList(epochs.size() - shown, epochs.size()).stream()
                .map(epoch -> epoch.leaderEpoch() + " from offset " + epoch.offset())
                .collect(Collectors.joining(", "));
        return shown == epochs.size() ? latest : (epochs.size() - shown) + " older ones, " + latest;
    }

    private static String orUnknown(@Nullable Long offset) {
        return offset == null ? "not recorded" : offset.toString();
    }

    private static String time(@Nullable Long timestampMs) {
        return timestampMs == null ? "no time" : InspectedText.time(timestampMs);
    }

    // ---- JSON

    private static Record json(LogTree tree, List<PartitionSummary> summaries) {
        record Directory(@Nullable Path path, boolean stoppedCleanly, List<FindingJson> damage,
                List<Record> partitions) {}
        return new Directory(tree.path(), tree.stoppedCleanly(), FindingJson.of(tree.damage()),
                summaries.stream().map(OffsetsCommand::json).toList());
    }

    private static Record json(PartitionSummary log) {
        record Epoch(int leaderEpoch, long startOffset) {}
        record Partition(String partition, @Nullable String topicId, long logStartOffset, long logEndOffset,
                @Nullable Long recoveryPoint, @Nullable Long highWatermark, int segments, long bytes,
                @Nullable Long earliestTimestampMs, @Nullable String earliestTimestamp,
                @Nullable Long latestTimestampMs, @Nullable String latestTimestamp, boolean stoppedCleanly,
                List<Epoch> leaderEpochs, List<FindingJson> damage, List<FindingJson> notes) {}
        return new Partition(log.partition(), log.topicId() == null ? null : log.topicId().toString(),
                log.logStartOffset(), log.logEndOffset(), log.recoveryPoint(), log.highWatermark(),
                log.segments(), log.bytes(), log.earliestTimestampMs(),
                InspectedText.isoIfPresent(log.earliestTimestampMs()), log.latestTimestampMs(),
                InspectedText.isoIfPresent(log.latestTimestampMs()), log.stoppedCleanly(),
                log.epochs().stream().map(each -> new Epoch(each.leaderEpoch(), each.offset())).toList(),
                FindingJson.of(log.damage()), FindingJson.of(log.notes()));
    }
}

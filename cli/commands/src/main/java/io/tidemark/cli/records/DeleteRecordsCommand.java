package io.tidemark.cli.records;

import io.tidemark.cli.Converters;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletionForecast;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.records.Deletion;
import io.tidemark.common.admin.records.RecordDeleter;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a topic's records before a position. */
@Command(name = "delete", aliases = "rm", description = "Deletes the records of a topic before a position. Without --yes it only shows how "
        + "many would be deleted.", footer = {"", "Examples:",
            "  tidemark records delete orders --before 30d --dry-run",
            "  tidemark records delete orders --before 1500 --partition 0 --yes"})
final class DeleteRecordsCommand extends ConnectingCommand {
    @Mixin
    TopicSynonym topicSynonym;

    @Parameters(paramLabel = "TOPIC")
    private String topic;

    @Option(names = {"--before",
        "--offset"}, required = true, paramLabel = "POSITION", converter = Converters.ToPosition.class, description = "The first record that stays: "
                + Position.FORMS + ".")
    private Position before;

    @Option(names = {"-p",
        "--partition"}, paramLabel = "N", split = ",", description = "Only this partition; may be repeated.")
    private List<Integer> chosen = List.of();

    @Option(names = "--dry-run", description = "Show what would be deleted, but delete nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirm the permanent deletion.")
    private boolean isSure;

    @Option(names = "--json", description = "One JSON object per line for each partition.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        if (chosen.isEmpty() && spec.commandLine().getParseResult().hasMatchedOption("--partition"))
            throw usageError("--partition names no partition; leave it out for all");
        try (ClusterClient clusterClient = options.connect()) {
            List<TopicPartition> partitions = TopicPartitions.read(clusterClient, topic, chosen,
                    AclOperation.DELETE);
            RecordDeleter.checkPolicy(clusterClient, topic);
            LogOffsets offsets = new LogOffsets(clusterClient);
            List<Deletion> deletions = Deletion.of(offsets.earliest(partitions),
                    offsets.notBeyondEnd(before, partitions));
            List<String> copies = DeletionForecast.of(clusterClient, List.of(clusterClient.topic(topic)))
                    .remainingCopies();
            if (!dryRun && !isSure)
                throw new CommandException(
                        "Nothing was deleted: %s of '%s' would be deleted permanently; add --yes to confirm. %s"
                                .formatted(total(deletions), topic, String.join(" ", copies)).strip());
            if (!dryRun)
                RecordDeleter.delete(clusterClient, topic, deletions);
            print(deletions);
            out().flush();
            copies.forEach(err()::println);
        }
        return 0;
    }

    private static String total(List<Deletion> deletions) {
        return ConsoleText.count(deletions.stream().mapToLong(Deletion::records).sum(), "record");
    }

    private void print(List<Deletion> deletions) {
        if (json) {
            record Line(String topic, int partition, long firstOffsetBefore, long firstOffsetAfter,
                    long records, boolean dryRun) {}
            JsonLines lines = new JsonLines(out());
            for (Deletion each : deletions)
                lines.write(new Line(topic, each.partition(), each.first(),
                        Math.max(each.first(), each.before()), each.records(), dryRun));
            return;
        }
        out().println("%s %s of '%s':".formatted(dryRun ? "This would delete" : "Deleted", total(deletions),
                topic));
        Table table = new Table("PARTITION", "FIRST BEFORE", "FIRST AFTER", "RECORDS");
        deletions.forEach(
                each -> table.row(each.partition(), each.first(), Math.max(each.first(), each.before()),
                        each.records()));
        table.print(out(), "  ");
    }
}

package io.tidemark.cli.records;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.cluster.ClusterClient;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.LogOffsets;
import io.tidemark.cli.cluster.Position;
import io.tidemark.cli.cluster.ResourceSettings;
import io.tidemark.cli.cluster.TopicPartitions;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.cli.show.ConsoleText;
import io.tidemark.cli.show.JsonLines;
import io.tidemark.cli.show.Table;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.DeletedRecords;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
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
        "--offset"}, required = true, paramLabel = "POSITION", converter = Position.Converter.class, description = "The first record that stays: "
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
            checkPolicy(clusterClient);
            LogOffsets offsets = new LogOffsets(clusterClient);
            List<Deletion> deletions = Deletion.of(offsets.earliest(partitions),
                    offsets.notBeyondEnd(before, partitions));
            if (!dryRun && !isSure)
                throw new CommandException(
                        "Nothing was deleted: %s of '%s' would be deleted permanently; add --yes to confirm"
                                .formatted(total(deletions), topic));
            if (!dryRun)
                delete(clusterClient, deletions);
            print(deletions);
        }
        return 0;
    }

    /** Checks the topic's policy, as the cluster does, which refuses without a reason. */
    private void checkPolicy(ClusterClient clusterClient) throws CommandException {
        if (clusterClient.topic(topic, AclOperation.DELETE).isInternal())
            throw new CommandException(
                    "'" + topic + "' is an internal topic, whose records the cluster deletes itself");
        String policy = ResourceSettings.read(clusterClient, ConfigResource.Type.TOPIC, topic)
                .get(TopicConfig.CLEANUP_POLICY_CONFIG);
        if (policy != null && !policy.contains(TopicConfig.CLEANUP_POLICY_DELETE))
            throw new CommandException(
                    "'" + topic + "' is compacted, and no record may go before a newer one of "
                            + "its key; 'tidemark topics alter " + topic
                            + " --config cleanup.policy=compact,delete' allows it");
    }

    /** Deletes in all partitions at once; after a failure it says in how many the records are gone. */
    private void delete(ClusterClient clusterClient, List<Deletion> deletions) throws CommandException {
        Map<TopicPartition, KafkaFuture<DeletedRecords>> results = clusterClient.admin()
                .deleteRecords(Deletion.request(topic, deletions)).lowWatermarks();
        int done = 0;
        CommandException failure = null;
        for (Map.Entry<TopicPartition, KafkaFuture<DeletedRecords>> each : results.entrySet()) {
            try {
                clusterClient.await(each.getValue());
                done++;
            } catch (CommandException e) {
                failure = new CommandException(
                        "Partition " + each.getKey().partition() + ": " + e.getMessage(), e);
            }
        }
        if (failure != null)
            throw new CommandException("Deleted the records in %d of %s; %s".formatted(done,
                    ConsoleText.count(results.size(), "partition"), failure.getMessage()), failure);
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

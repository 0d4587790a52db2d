package io.tidemark.cli.groups;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.StoredOffsets;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.ShellWord;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes some committed offsets of a group. */
@Command(name = "delete-offsets", description = "Deletes the committed offsets of a group for topics that no member subscribes to. "
        + "Without --yes it only shows what would be deleted.", footer = {"", "Example:",
            "  tidemark groups delete-offsets billing --topic orders --yes"})
final class DeleteOffsetsCommand extends ConnectingCommand {
    @Mixin
    private GroupPartitionOptions partitionOptions;

    @Parameters(paramLabel = "NAME")
    private String name;

    @Option(names = "--yes", description = "Confirm the permanent deletion.")
    private boolean isSure;

    @Option(names = "--dry-run", description = "Show what would change, but change nothing.")
    private boolean dryRun;

    @Option(names = "--json", description = "One JSON object per line for each partition.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        partitionOptions.check();
        if (!partitionOptions.isGiven())
            throw usageError("Specify --topic or --all-topics");
        OffsetChanges changes;
        try (ClusterClient clusterClient = options.connect()) {
            StoredOffsets stored = StoredOffsets.of(clusterClient, name);
            Map<TopicPartition, OffsetAndMetadata> before = stored.read();
            List<TopicPartition> partitions = partitionOptions.select(clusterClient, before.keySet()).stream()
                    .filter(before::containsKey).toList();
            if (partitions.isEmpty())
                throw new CommandException(
                        "The group '" + name + "' has no offset there; 'tidemark groups describe "
                                + ShellWord.of(name) + "' shows where it has some");
            stored.requireDeletable(partitions, before.keySet());
            if (!isSure && !dryRun)
                throw new CommandException(
                        "Nothing was deleted: the offsets of '%s' in %s would be deleted permanently; add --yes to confirm"
                                .formatted(name, ConsoleText.count(partitions.size(), "partition")));
            if (!dryRun)
                stored.delete(partitions);
            changes = new OffsetChanges(name, partitions, before, Map.of());
        }
        print(changes);
        return 0;
    }

    private void print(OffsetChanges changes) {
        if (json) {
            changes.printJson(out(), dryRun);
            return;
        }
        out().println("'%s' %s:".formatted(ConsoleText.sanitize(name),
                dryRun ? "would have no offset any more in" : "has no offset any more in"));
        changes.print(out());
    }
}

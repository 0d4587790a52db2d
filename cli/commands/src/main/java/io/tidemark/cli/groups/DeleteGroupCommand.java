package io.tidemark.cli.groups;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.groups.KnownGroup;
import io.tidemark.common.admin.groups.KnownGroup.Consumers;
import io.tidemark.common.admin.groups.KnownGroup.Share;
import io.tidemark.common.admin.groups.KnownGroup.Streams;
import io.tidemark.common.admin.groups.ShareGroupOffsets;
import io.tidemark.common.admin.groups.StreamsTopics;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a group, with its offsets. */
@Command(name = "delete", aliases = "rm", description = "Deletes an empty group and its offsets. Without --yes it only shows what would be "
        + "deleted.", footer = {"", "Example:", "  tidemark groups delete billing --yes"})
final class DeleteGroupCommand extends ConnectingCommand {
    @Parameters(paramLabel = "NAME")
    private String name;

    @Option(names = "--yes", description = "Confirm the permanent deletion.")
    private boolean isSure;

    @Option(names = "--dry-run", description = "Show what would change, but change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CommandException {
        Set<String> topicsLeft;
        try (ClusterClient clusterClient = options.connectForChange()) {
            KnownGroup group = KnownGroup.read(clusterClient, name);
            topicsLeft = internalTopics(clusterClient, group);
            if (dryRun || !isSure) {
                String loss = "'%s' would be deleted permanently, with its offsets in %s".formatted(name,
                        ConsoleText.count(partitions(clusterClient, group), "partition"));
                if (!dryRun)
                    throw new CommandException("Nothing was deleted: " + loss + "; add --yes to confirm");
                if (group.members() > 0)
                    throw new CommandException("The group has active members; stop them first");
                out().println(ConsoleText.sanitize(loss));
                printLeft(topicsLeft);
                return 0;
            }
            GroupOffsets.deleteGroup(clusterClient, name);
        }
        out().println("Deleted '" + ConsoleText.sanitize(name) + "'");
        printLeft(topicsLeft);
        return 0;
    }

    private static int partitions(ClusterClient clusterClient, KnownGroup group) throws CommandException {
        return switch (group) {
            case Consumers(var description) ->
                DescribedGroup.complete(clusterClient, description).partitions().size();
            case Share(var description) ->
                ShareGroupOffsets.starts(clusterClient, description.groupId()).size();
            case Streams(var description) ->
                GroupOffsets.committed(clusterClient, description.groupId()).size();
        };
    }

    /** The topics that Kafka Streams made for the group, which no other one uses. */
    private static Set<String> internalTopics(ClusterClient clusterClient, KnownGroup group)
            throws CommandException {
        return group instanceof Streams(var description)
                ? StreamsTopics.read(clusterClient, description, null).internal(description)
                : Set.of();
    }

    private void printLeft(Set<String> topics) {
        if (!topics.isEmpty())
            out().println(ConsoleText.sanitize(
                    "Its internal topics stay, and 'tidemark topics delete' deletes them: "
                            + String.join(", ", topics)));
    }
}

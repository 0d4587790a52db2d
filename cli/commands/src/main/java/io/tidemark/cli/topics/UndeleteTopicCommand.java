package io.tidemark.cli.topics;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicSummary;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Brings a deleted topic back. It never replaces the topic that has the name now. */
@Command(name = "undelete", description = "Brings a deleted topic back, with its records, configs and groups' offsets.", footer = {
    "", "Examples:", "  tidemark topics undelete orders",
    "  tidemark topics undelete orders --as orders-old"})
final class UndeleteTopicCommand extends ConnectingCommand {
    @Parameters(paramLabel = "NAME", description = "The name that the topic had.")
    private String name;

    @Option(names = "--id", paramLabel = "ID", description = "Its id, if several deleted topics had the name.")
    private @Nullable String id;

    @Option(names = "--as", paramLabel = "NEW", description = "Give it another name.")
    private @Nullable String newName;

    @Option(names = "--dry-run", description = "Only check whether it can be undeleted.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient cluster = options.connectForChange()) {
            DeletedTopicsClient deleted = DeletedTopicsClient.open(cluster);
            DeletedTopicSummary topic = deleted.find(name, id);
            if (newName == null && topic.nameTaken())
                throw new CommandException(
                        "Another topic has the name '" + name + "' now. Add --as NEW, or delete that"
                                + " topic first and add --id " + topic.id());
            List<String> advice = deleted.undelete(name, topic.id(), newName == null ? name : newName,
                    isDryRun);
            out().println((isDryRun ? "Would undelete '" : "Undeleted '") + name
                    + (newName == null ? "" : "' as '" + newName)
                    + "' with " + ConsoleText.count(topic.partitions(), "partition"));
            advice.forEach(out()::println);
        }
        return 0;
    }
}

package io.tidemark.cli.topics;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicSummary;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.cluster.DeletionForecast;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Erases deleted topics. Without {@code --yes} it only reports which. */
@Command(name = "purge", description = "Erases a deleted topic, so that it cannot be undeleted any more.", footer = {
    "", "Example:", "  tidemark topics purge orders --yes"})
final class PurgeTopicCommand extends ConnectingCommand {
    @Parameters(paramLabel = "NAME", description = "The name that the topic had.")
    private String name;

    @Option(names = "--id", paramLabel = "ID", description = "Its id, if several deleted topics had the name.")
    private @Nullable String id;

    @Option(names = "--all", description = "Purge all deleted topics that had the name.")
    private boolean all;

    @Option(names = "--yes", description = "Confirm the permanent deletion.")
    private boolean isSure;

    @Option(names = "--dry-run", description = "Only show what would be purged.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        if (all && id != null)
            throw new CommandException("Give either --id or --all");
        try (ClusterClient cluster = options.connectForChange()) {
            DeletedTopicsClient deleted = DeletedTopicsClient.open(cluster);
            List<DeletedTopicSummary> topics = all && !deleted.named(name).isEmpty() ? deleted.named(name)
                    : List.of(deleted.find(name, id));
            List<String> copies = DeletionForecast.ofDeleted(cluster, topics).remainingCopies();
            boolean purges = isSure && !isDryRun;
            for (DeletedTopicSummary each : topics) {
                if (purges)
                    deleted.purge(name, each.id());
                out().println((purges ? "Purged '" : "Would purge '") + name + "' with id " + each.id());
            }
            out().flush();
            copies.forEach(err()::println);
        }
        if (!isSure && !isDryRun)
            throw new CommandException("Nothing was purged: a purge cannot be undone; add --yes to confirm");
        return 0;
    }
}

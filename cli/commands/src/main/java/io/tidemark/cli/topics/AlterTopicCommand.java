package io.tidemark.cli.topics;

import io.tidemark.cli.Synonym;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.cli.configs.ConfigChange;
import io.tidemark.cli.configs.LossConfirmation;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.Table;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Changes a topic's number of partitions and its configs. The cluster takes them in two requests, so both are validated
 * before the first one changes anything; the partitions, which cannot be taken back, come last.
 */
@Command(name = "alter", description = "Adds partitions to a topic, and changes its settings. Checks everything before it changes "
        + "anything.", footer = {"", "Examples:",
            "  tidemark topics alter orders --config retention.ms=86400000 --delete-config segment.ms",
            "  tidemark topics alter orders --partitions 12 --dry-run"})
final class AlterTopicCommand extends ConnectingCommand {
    @Mixin
    TopicSynonym topicSynonym;

    @Parameters(paramLabel = "NAME")
    private String name;

    @Option(names = "--partitions", paramLabel = "N", description = "The new number of partitions, which can only increase.")
    private @Nullable Integer partitions;

    @Option(names = "--config", paramLabel = "KEY=VALUE", description = "A setting to change; may be repeated.")
    private Map<String, String> configs = Map.of();

    @Option(names = "--delete-config", paramLabel = "KEY", description = "A setting to remove, so that the cluster's default applies; may be repeated.")
    private List<String> deletedConfigs = List.of();

    @Option(names = "--dry-run", description = "Check everything, but change nothing.")
    private boolean dryRun;

    @Mixin
    private LossConfirmation confirmation;

    @Option(names = "-p", hidden = true, description = "--partitions=VALUE", preprocessor = Synonym.class)
    @Nullable
    String shortPartitions;

    @Override
    public Integer call() throws CommandException {
        ConfigChange change = new ConfigChange(new ConfigResource(ConfigResource.Type.TOPIC, name), configs,
                deletedConfigs);
        if (partitions == null && change.isEmpty())
            throw usageError("Specify what to change, with --partitions, --config or --delete-config");
        for (String key : deletedConfigs) {
            if (configs.containsKey(key))
                throw usageError(key + " is in both --config and --delete-config; keep one of them");
        }
        Table table = new Table("SETTING", "BEFORE", "AFTER");
        boolean hasMorePartitions;
        try (ClusterClient clusterClient = options.connectForChange()) {
            int before = clusterClient.topic(name, AclOperation.ALTER).partitions().size();
            hasMorePartitions = partitions != null && partitions != before;
            if (partitions != null)
                table.row("partitions", Integer.toString(before), partitions.toString());
            if (!change.isEmpty())
                change.preview(clusterClient)
                        .forEach(each -> table.row(each.name(), each.before(), each.after()));
            checkPartitions(before);
            alter(clusterClient, change, hasMorePartitions);
        }
        print(table, hasMorePartitions);
        return 0;
    }

    private void checkPartitions(int before) throws CommandException {
        if (partitions != null && partitions < before)
            throw new CommandException("'" + name + "' has " + before
                    + " partitions, and the number cannot decrease; create a new topic and copy the records "
                    + "instead");
    }

    private void alter(ClusterClient clusterClient, ConfigChange change, boolean hasMorePartitions)
            throws CommandException {
        if (hasMorePartitions)
            addPartitions(clusterClient, true);
        if (!change.isEmpty()) {
            confirmation.check(change, clusterClient, dryRun, err());
            change.apply(clusterClient, dryRun);
        }
        if (!hasMorePartitions || dryRun)
            return;
        try {
            addPartitions(clusterClient, false);
        } catch (CommandException e) {
            throw change.isEmpty() ? e
                    : new CommandException("The settings were changed, but adding the partitions failed: "
                            + e.getMessage(), e);
        }
    }

    private void addPartitions(ClusterClient clusterClient, boolean validateOnly) throws CommandException {
        int total = partitions == null ? 0 : partitions;
        clusterClient.await(clusterClient.admin()
                .createPartitions(Map.of(name, NewPartitions.increaseTo(total)),
                        new CreatePartitionsOptions().validateOnly(validateOnly))
                .all());
    }

    private void print(Table table, boolean hasMorePartitions) {
        out().println((dryRun ? "This would change '" : "Changed '") + name + "':");
        table.print(out(), "  ");
        if (hasMorePartitions)
            err().println("With more partitions, new records of a key may go to another "
                    + "partition than its old ones, so their order is lost to readers at this point");
    }
}

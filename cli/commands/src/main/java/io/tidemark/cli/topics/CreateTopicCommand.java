package io.tidemark.cli.topics;

import io.tidemark.cli.Synonym;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a topic. */
@Command(name = "create", description = "Creates a topic. Omitted options take the cluster's defaults.", footer = {
    "", "Example:",
    "  tidemark topics create orders --partitions 6 --replicas 3 --config retention.ms=86400000"})
final class CreateTopicCommand extends ConnectingCommand {
    @Mixin
    TopicSynonym topicSynonym;

    @Parameters(paramLabel = "NAME")
    private String name;

    @Option(names = "--partitions", paramLabel = "N", description = "The number of partitions.")
    private @Nullable Integer partitions;

    @Option(names = "--replicas", paramLabel = "N", description = "The replication factor.")
    private @Nullable Short replicas;

    @Option(names = "--config", paramLabel = "KEY=VALUE", description = "A setting of the topic; may be repeated.")
    private Map<String, String> configs = Map.of();

    @Option(names = "--if-not-exists", description = "Succeed if the topic already exists, whatever its settings.")
    private boolean ifNotExists;

    @Option(names = "--dry-run", description = "Validate only; create nothing.")
    private boolean dryRun;

    @Option(names = {"-r",
        "--replication-factor"}, hidden = true, description = "--replicas=VALUE", preprocessor = Synonym.class)
    @Nullable
    String replicationFactor;

    @Option(names = "-p", hidden = true, description = "--partitions=VALUE", preprocessor = Synonym.class)
    @Nullable
    String shortPartitions;

    @Option(names = {"-c",
        "--topic-config"}, hidden = true, description = "--config=VALUE", preprocessor = Synonym.class)
    @Nullable
    String topicConfig;

    @Override
    public Integer call() throws CommandException {
        NewTopic topic = new NewTopic(name, Optional.ofNullable(partitions), Optional.ofNullable(replicas))
                .configs(configs);
        try (ClusterClient clusterClient = options.connectForChange()) {
            CreateTopicsResult created = clusterClient.admin().createTopics(List.of(topic),
                    new CreateTopicsOptions().validateOnly(dryRun));
            out().println(result(clusterClient, created));
        }
        return 0;
    }

    private String result(ClusterClient clusterClient, CreateTopicsResult created) throws CommandException {
        try {
            return "%s '%s': %s, %s of each".formatted(dryRun ? "Would create" : "Created", name,
                    ConsoleText.count(clusterClient.await(created.numPartitions(name)), "partition"),
                    ConsoleText.count(clusterClient.await(created.replicationFactor(name)), "replica"));
        } catch (CommandException e) {
            if (ifNotExists && e.getCause() instanceof TopicExistsException)
                return "'" + ConsoleText.sanitize(name) + "' already exists";
            throw e;
        }
    }
}

package io.tidemark.cli.topics;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.MetadataFreshness;
import io.tidemark.common.admin.cluster.TopicLogs;
import io.tidemark.common.admin.text.JsonLines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows topics with their partitions and settings. */
@Command(name = "describe", description = "Shows where a topic's partitions are, which replicas are out of sync, their offsets and sizes, and the settings "
        + "that differ from the default.", footer = {"", "Example:", "  tidemark topics describe orders"})
final class DescribeTopicsCommand extends ConnectingCommand {
    @Mixin
    TopicSynonym topicSynonym;

    @Parameters(paramLabel = "NAME", arity = "1..*")
    private List<String> names;

    @Option(names = "--json", description = "One JSON object per line for each topic.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        List<DescribedTopic> topics = new ArrayList<>();
        MetadataFreshness freshness;
        try (ClusterClient clusterClient = options.connect()) {
            freshness = clusterClient.checkFreshness();
            List<TopicDescription> described = new ArrayList<>();
            for (String name : names)
                described.add(clusterClient.topic(name));
            TopicLogs logs = TopicLogs.read(clusterClient, described);
            for (TopicDescription each : described)
                topics.add(new DescribedTopic(each, configs(clusterClient, each.name()), logs));
        }
        JsonLines lines = new JsonLines(out());
        String gap = "";
        for (DescribedTopic topic : topics) {
            if (json) {
                lines.write(topic.json());
            } else {
                out().print(gap);
                topic.print(out());
                gap = System.lineSeparator();
            }
        }
        freshness.require();
        return 0;
    }

    /** The configs whose source is not Kafka's default. */
    private static List<ConfigEntry> configs(ClusterClient clusterClient, String topic)
            throws CommandException {
        return clusterClient.config(ConfigResource.Type.TOPIC, topic).entries().stream()
                .filter(entry -> !entry.isDefault())
                .sorted(Comparator.comparing(ConfigEntry::name))
                .toList();
    }
}

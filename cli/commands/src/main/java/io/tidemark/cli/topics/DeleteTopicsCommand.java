package io.tidemark.cli.topics;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.id.RegistryTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes topics. Without {@code --yes} it only reports what would be lost, since a deletion cannot be undone. */
@Command(name = "delete", aliases = "rm", description = "Deletes topics with all their records. Without --yes it only shows what would be "
        + "deleted.", footer = {"", "Example:", "  tidemark topics delete orders --yes"})
final class DeleteTopicsCommand extends ConnectingCommand {
    @Mixin
    TopicSynonym topicSynonym;

    @Parameters(paramLabel = "NAME", arity = "1..*")
    private List<String> names;

    @Option(names = "--yes", description = "Confirm the permanent deletion.")
    private boolean isSure;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient clusterClient = options.connectForChange()) {
            List<TopicPartition> partitions = new ArrayList<>();
            for (String name : names)
                partitions.addAll(TopicPartitions.of(clusterClient.topic(name, AclOperation.DELETE)));
            if (!isSure)
                throw new CommandException(
                        "Nothing was deleted: '%s' would be deleted permanently, with %s; add --yes to confirm"
                                .formatted(String.join("', '", names),
                                        records(clusterClient, partitions) + consequence()));
            clusterClient.await(clusterClient.admin().deleteTopics(names).all());
        }
        names.forEach(name -> out().println("Deleted '" + name + "'"));
        return 0;
    }

    private String consequence() {
        return names.contains(RegistryTopic.NAME) ? ", and the schema registry would lose all schemas" : "";
    }

    /** The number of offsets in the logs; compacted logs have fewer records. */
    private static String records(ClusterClient clusterClient, List<TopicPartition> partitions)
            throws CommandException {
        LogOffsets offsets = new LogOffsets(clusterClient);
        Map<TopicPartition, Long> starts = offsets.available(partitions, OffsetSpec.earliest()).offsets();
        Map<TopicPartition, Long> ends = offsets.available(starts.keySet(), OffsetSpec.latest()).offsets();
        long records = ends.entrySet().stream()
                .mapToLong(end -> end.getValue() - Objects.requireNonNull(starts.get(end.getKey()))).sum();
        long unavailable = partitions.stream().distinct().count() - ends.size();
        return ConsoleText.count(records, "record") + (unavailable == 0 ? ""
                : " and those of " + ConsoleText.count(unavailable, "unavailable partition"));
    }
}

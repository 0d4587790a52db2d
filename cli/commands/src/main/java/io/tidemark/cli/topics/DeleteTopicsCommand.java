package io.tidemark.cli.topics;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.id.RegistryTopic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes topics. Without {@code --yes} it only reports what would be deleted. */
@Command(name = "delete", aliases = "rm", description = "Deletes topics with all their records. Without --yes it only shows what would be "
        + "deleted.", footer = {"", "Example:", "  tidemark topics delete orders --yes"})
final class DeleteTopicsCommand extends ConnectingCommand {
    @Mixin
    TopicSynonym topicSynonym;

    @Parameters(paramLabel = "NAME", arity = "1..*")
    private List<String> names;

    @Option(names = "--yes", description = "Confirm the deletion.")
    private boolean isSure;

    @Option(names = "--purge", description = "Erase the topics, so that they cannot be undeleted.")
    private boolean purges;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient clusterClient = options.connectForChange()) {
            Map<String, TopicDescription> topics = new LinkedHashMap<>();
            for (String name : names)
                topics.put(name, existing(clusterClient, name));
            if (!isSure)
                throw unconfirmed(clusterClient, topics.values());
            delete(clusterClient, topics.values());
        }
        return 0;
    }

    private static TopicDescription existing(ClusterClient clusterClient, String name)
            throws CommandException {
        try {
            return clusterClient.topic(name, AclOperation.DELETE);
        } catch (CommandException e) {
            if (!(e.getCause() instanceof UnknownTopicOrPartitionException))
                throw e;
            String advice = DeletedTopicsClient.open(clusterClient).named(name).isEmpty()
                    ? "; 'tidemark topics list' lists them"
                    : ": it is deleted already, and still kept; 'tidemark topics purge " + name
                            + "' erases it";
            throw new CommandException("There is no topic '" + name + "'" + advice, e.getCause());
        }
    }

    /** A topic that is refused, for example a protected one, does not hide that the others are deleted. */
    private void delete(ClusterClient clusterClient, Collection<TopicDescription> topics)
            throws CommandException {
        Map<String, KafkaFuture<Void>> results = clusterClient.admin().deleteTopics(names).topicNameValues();
        List<CommandException> failures = new ArrayList<>();
        for (TopicDescription each : topics) {
            try {
                clusterClient.await(Objects.requireNonNull(results.get(each.name())));
                if (purges)
                    DeletedTopicsClient.open(clusterClient).purgeDeleted(each);
                out().println((purges ? "Deleted and purged '" : "Deleted '") + each.name() + "'");
            } catch (CommandException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty())
            throw failures.getFirst();
    }

    private CommandException unconfirmed(ClusterClient clusterClient, Collection<TopicDescription> topics)
            throws CommandException {
        List<TopicPartition> partitions = topics.stream().flatMap(each -> TopicPartitions.of(each).stream())
                .toList();
        String records = records(clusterClient, partitions);
        long keptMs = purges ? 0 : names.stream()
                .mapToLong(DeletedTopicsClient.open(clusterClient)::retentionMs).min().orElse(0);
        return new CommandException(
                "Nothing was deleted: '%s' would be deleted %s, with %s; add --yes to confirm".formatted(
                        String.join("', '", names),
                        keptMs == 0 ? "permanently" : "and kept for up to " + Wording.duration(keptMs),
                        records + consequence()));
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

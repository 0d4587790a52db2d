package io.tidemark.cli.topics;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.cluster.DeletionForecast;
import io.tidemark.common.admin.cluster.MissingTopic;
import io.tidemark.common.admin.cluster.StoredRecords;
import io.tidemark.common.admin.schedules.StrandedSchedules;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.system.SystemClock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclOperation;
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
            DeletionForecast forecast = DeletionForecast.of(clusterClient, topics.values());
            StrandedSchedules schedules = StrandedSchedules.of(clusterClient, topics.keySet(),
                    SystemClock.INSTANCE);
            if (!isSure)
                throw unconfirmed(clusterClient, topics.values(), forecast, schedules.warnings(names));
            delete(clusterClient, topics.values(), forecast, schedules);
        }
        return 0;
    }

    private static TopicDescription existing(ClusterClient clusterClient, String name)
            throws CommandException {
        try {
            return clusterClient.topic(name, AclOperation.DELETE);
        } catch (CommandException e) {
            MissingTopic missing = MissingTopic.causing(e).orElseThrow(() -> e);
            CommandException failure = missing.failure("'tidemark topics list' lists them");
            throw missing.isDeleted() ? new CommandException(
                    failure.getMessage() + "; 'tidemark topics purge " + name + "' erases it", missing)
                    : failure;
        }
    }

    /** A topic that is refused, for example a protected one, does not hide that the others are deleted. */
    private void delete(ClusterClient clusterClient, Collection<TopicDescription> topics,
            DeletionForecast forecast, StrandedSchedules schedules)
            throws CommandException {
        Map<String, KafkaFuture<Void>> results = clusterClient.admin().deleteTopics(names).topicNameValues();
        List<CommandException> failures = new ArrayList<>();
        List<TopicDescription> deleted = new ArrayList<>();
        for (TopicDescription each : topics) {
            try {
                clusterClient.await(Objects.requireNonNull(results.get(each.name())));
                deleted.add(each);
                if (purges)
                    DeletedTopicsClient.open(clusterClient).purgeDeleted(each);
                out().println((purges ? "Deleted and purged '" : "Deleted '") + each.name() + "'");
            } catch (CommandException e) {
                failures.add(e);
            }
        }
        out().flush();
        if (!deleted.isEmpty())
            notes(forecast.only(deleted),
                    schedules.warnings(deleted.stream().map(TopicDescription::name).toList()))
                    .forEach(err()::println);
        if (!failures.isEmpty())
            throw failures.getFirst();
    }

    private List<String> notes(DeletionForecast forecast, List<String> ofSchedules) {
        return Stream
                .of(ofSchedules, purges ? List.<String>of() : forecast.earlyPurges(), forecast.displaced(),
                        purges || forecast.losesAny() ? forecast.remainingCopies() : List.<String>of())
                .flatMap(List::stream).toList();
    }

    private CommandException unconfirmed(ClusterClient clusterClient, Collection<TopicDescription> topics,
            DeletionForecast forecast, List<String> ofSchedules)
            throws CommandException {
        String records = StoredRecords.read(clusterClient, topics).in(topics);
        return new CommandException(
                "Nothing was deleted: '%s' would be deleted %s, with %s; add --yes to confirm. %s".formatted(
                        String.join("', '", names), purges ? "permanently" : forecast.manner(),
                        records + consequence(), String.join(" ", notes(forecast, ofSchedules))).strip());
    }

    private String consequence() {
        return names.contains(RegistryTopic.NAME) ? ", and the schema registry would lose all schemas" : "";
    }
}

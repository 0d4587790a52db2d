package io.tidemark.cli.kafka.election;

import io.tidemark.cli.OptionHints;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.kafka.OptionRules;
import io.tidemark.cli.kafka.RemovedOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.MissingTopic;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The tool {@code kafka-leader-election.sh}. */
@Command(name = "kafka-leader-election.sh", description = "Runs a preferred or unclean leader election, with the options and the output of "
        + "Kafka's tool.", footer = {"", "Example:",
            "  kafka-leader-election.sh --election-type preferred --all-topic-partitions"})
@SuppressWarnings("UnusedVariable") // OptionRules reads options without a value by their names.
public final class KafkaLeaderElection extends ConnectingCommand implements OptionHints {
    private static final String ALL = "--all-topic-partitions";
    private static final String TOPIC = "--topic";
    private static final String FILE = "--path-to-json-file";

    @Option(names = "--election-type", paramLabel = "TYPE", required = true, description = "preferred: the first replica leads. unclean: a replica out of sync leads where there "
            + "is no leader, and records that it lacks are lost.")
    private ElectionType type;

    @Option(names = ALL, description = "All partitions that need an election of this type.")
    private boolean all;

    @Option(names = TOPIC, paramLabel = "NAME", description = "The topic of a single partition.")
    private @Nullable String topic;

    @Option(names = "--partition", paramLabel = "N", description = "The partition of --topic.")
    private @Nullable Integer partition;

    @Option(names = FILE, paramLabel = "FILE", description = "The partitions in a file: {\"partitions\": [{\"topic\": \"orders\", \"partition\": 1}]}.")
    private @Nullable Path file;

    @Override
    public Map<String, String> optionHints() {
        return RemovedOptions.and(Map.of("--admin.config", "use --command-config FILE"));
    }

    @Override
    public Integer call() throws CommandException {
        Set<TopicPartition> partitions = partitions();
        Map<TopicPartition, Optional<Throwable>> outcomes = new TreeMap<>(TopicPartitions.BY_NAME);
        String advice;
        try (ClusterClient client = options.connectForChange()) {
            outcomes.putAll(client.await(client.admin().electLeaders(type, partitions).partitions()));
            advice = outcomes.entrySet().stream()
                    .filter(each -> each.getValue().orElse(null) instanceof UnknownTopicOrPartitionException)
                    .findFirst()
                    .map(each -> MissingTopic.lookUp(client, each.getKey().topic()))
                    .filter(each -> !each.advice().isEmpty())
                    .map(each -> ". " + each.getMessage() + each.advice()).orElse("");
        }
        print(outcomes);
        long failed = outcomes.values().stream().filter(KafkaLeaderElection::hasFailed).count();
        if (failed > 0)
            throw new CommandException(
                    failed + " replica(s) could not be elected; the lines above say why" + advice);
        return 0;
    }

    /** The selected partitions; null for all. */
    private @Nullable Set<TopicPartition> partitions() throws CommandException {
        OptionRules rules = new OptionRules(spec);
        String selection = rules.one(ALL, TOPIC, FILE);
        if (selection.equals(TOPIC))
            rules.require(TOPIC, "--partition");
        else if (partition != null)
            throw rules.usageError("--partition needs --topic");
        if (topic != null && partition != null)
            return Set.of(new TopicPartition(topic, partition));
        return file == null ? null : PartitionsFile.read(file);
    }

    private void print(Map<TopicPartition, Optional<Throwable>> outcomes) {
        printList(out(), "Successfully completed leader election (" + type + ") for partitions ",
                partitions(outcomes, Optional::isEmpty));
        printList(out(), "Valid replica already elected for partitions ",
                partitions(outcomes, KafkaLeaderElection::wasNotNeeded));
        outcomes.forEach((each, outcome) -> outcome.filter(_ -> hasFailed(outcome)).ifPresent(error -> out()
                .println(ConsoleText
                        .sanitize("Error completing leader election (" + type + ") for partition: " + each
                                + ": " + error))));
    }

    private static void printList(PrintWriter out, String introduction, String partitions) {
        if (!partitions.isEmpty())
            out.println(introduction + partitions);
    }

    private static String partitions(Map<TopicPartition, Optional<Throwable>> outcomes,
            Predicate<Optional<Throwable>> condition) {
        return outcomes.entrySet().stream().filter(each -> condition.test(each.getValue()))
                .map(each -> each.getKey().toString()).collect(Collectors.joining(", "));
    }

    private static boolean wasNotNeeded(Optional<Throwable> outcome) {
        return outcome.orElse(null) instanceof ElectionNotNeededException;
    }

    private static boolean hasFailed(Optional<Throwable> outcome) {
        return outcome.isPresent() && !wasNotNeeded(outcome);
    }
}

package io.tidemark.cli.kafka.reassign;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.OptionHints;
import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.cli.kafka.ControllerOption;
import io.tidemark.cli.kafka.RemovedOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.PlanFile;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The tool {@code kafka-reassign-partitions.sh}. */
@Command(name = "kafka-reassign-partitions.sh", description = "Moves partitions between brokers, with the options, files and output of Kafka's tool.", footer = {
    "", "Examples:",
    "  kafka-reassign-partitions.sh --bootstrap-server 127.0.0.1:9092 --generate --topics-to-move-json-file topics.json --broker-list 1,2,3",
    "  kafka-reassign-partitions.sh --execute --reassignment-json-file plan.json --throttle 50000000"})
public final class KafkaReassignPartitions extends ConsoleCommand implements OptionHints {
    private static final int MAX_TOPICS_FILE_BYTES = 64 << 20;

    /** The options of which one says what to do. */
    private static final class Action {
        @Option(names = "--generate", description = "Propose new replicas for the topics of a file.")
        private boolean generate;

        @Option(names = "--execute", description = "Start the reassignments of a file.")
        private boolean execute;

        @Option(names = "--verify", description = "Show whether the reassignments of a file have ended, and remove the throttle then.")
        private boolean verify;

        @Option(names = "--cancel", description = "Cancel the reassignments of a file; the partitions return to their old replicas.")
        private boolean cancel;

        @Option(names = "--list", description = "List the reassignments in progress.")
        private boolean list;
    }

    @Mixin
    private ConnectionOptions options;

    @ArgGroup(multiplicity = "1", heading = "What to do:%n")
    private Action action;

    @Option(names = "--reassignment-json-file", paramLabel = "FILE", description = "The partitions with their new replicas, as --generate proposes them.")
    private @Nullable Path planFile;

    @Option(names = "--topics-to-move-json-file", paramLabel = "FILE", description = "For --generate, the topics: {\"version\":1,\"topics\":[{\"topic\":\"orders\"}]}.")
    private @Nullable Path topicsFile;

    @Option(names = "--broker-list", split = ",", paramLabel = "ID", description = "For --generate, the brokers that get the partitions.")
    private Set<Integer> brokers = new TreeSet<>();

    @Option(names = "--disable-rack-aware", description = "With --generate, ignore the racks of the brokers.")
    private boolean ignoresRacks;

    @Option(names = "--throttle", paramLabel = "BYTES", description = "With --execute, how many bytes a second each broker copies at most.")
    private @Nullable Long throttle;

    @Option(names = "--additional", description = "With --execute, start even if others are in progress.")
    private boolean isAdditional;

    @Option(names = "--disallow-replication-factor-change", description = "With --execute, refuse a file that changes the number of replicas.")
    private boolean keepsFactor;

    @Option(names = "--preserve-throttles", description = "With --verify and --cancel, leave the throttle.")
    private boolean keepsThrottle;

    @Mixin
    private ControllerOption controllers;

    @Override
    public Map<String, String> optionHints() {
        String directories = "a broker chooses the directories of its replicas itself";
        return RemovedOptions
                .and(Map.of("--replica-alter-log-dirs-throttle", directories, "--timeout", directories));
    }

    @Override
    public Integer call() throws CommandException {
        if (controllers.isGiven() && !action.list)
            throw usageError("--bootstrap-controller works only with --list");
        try (ClusterClient clusterClient = controllers.connect(options)) {
            ReassignmentActions actions = new ReassignmentActions(clusterClient, out());
            if (action.list)
                actions.list();
            else if (action.generate)
                actions.generate(readTopics(required(topicsFile, "--topics-to-move-json-file")),
                        brokers(), ignoresRacks);
            else
                runFile(actions, PlanFile.read(required(planFile, "--reassignment-json-file")));
        }
        return 0;
    }

    private void runFile(ReassignmentActions actions, Map<TopicPartition, List<Integer>> replicas)
            throws CommandException {
        if (action.execute)
            actions.execute(replicas, new ReassignmentActions.Limits(throttle, isAdditional, keepsFactor));
        else if (action.verify)
            actions.verify(replicas, keepsThrottle);
        else if (action.cancel)
            actions.cancel(replicas.keySet(), keepsThrottle);
    }

    private Set<Integer> brokers() {
        if (brokers.isEmpty())
            throw usageError("--generate needs --broker-list");
        return brokers;
    }

    private Path required(@Nullable Path file, String option) {
        if (file == null)
            throw usageError(option + " FILE is missing");
        return file;
    }

    /** Reads at least one topic from a file such as {@code {"version":1,"topics":[{"topic":"orders"}]}}. */
    private static Set<String> readTopics(Path file) throws CommandException {
        Set<String> topics = new TreeSet<>();
        try (JsonParser json = SharedJson.STREAMS.createParser(TextFile.read(file, MAX_TOPICS_FILE_BYTES))) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.VALUE_STRING && "topic".equals(json.currentName()))
                    topics.add(json.getText());
            }
        } catch (IOException e) {
            throw new CommandException(
                    "Failed to read " + file + " as JSON (" + e.getClass().getSimpleName() + ")", e);
        }
        if (topics.isEmpty())
            throw new CommandException(
                    file + " names no topic; it has the form {\"version\":1,\"topics\":[{\"topic\":\"orders\"}]}");
        return topics;
    }
}

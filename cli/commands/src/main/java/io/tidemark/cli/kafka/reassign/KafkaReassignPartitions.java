package io.tidemark.cli.kafka.reassign;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.OptionHints;
import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.cli.kafka.ControllerOption;
import io.tidemark.cli.kafka.RemovedOptions;
import io.tidemark.cli.reassign.Cordons;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.plan.CopyThrottle;
import io.tidemark.common.admin.plan.LayoutBroker;
import io.tidemark.common.admin.plan.LayoutPartition;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.plan.PlanFile;
import io.tidemark.common.admin.plan.PlanGoal;
import io.tidemark.common.admin.plan.PlannedMove;
import io.tidemark.common.admin.plan.Reassignments;
import io.tidemark.common.admin.plan.ReplicaLayout;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.JsonLines.Key;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.PartitionReassignment;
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
        try (ClusterClient client = controllers.connect(options)) {
            if (action.list)
                list(client);
            else if (action.generate)
                generate(client, readTopics(required(topicsFile, "--topics-to-move-json-file")));
            else if (action.execute)
                execute(client, readPlan());
            else if (action.verify)
                verify(client, readPlan());
            else if (action.cancel)
                cancel(client, readPlan().keySet());
        }
        return 0;
    }

    private Map<TopicPartition, List<Integer>> readPlan() throws CommandException {
        return PlanFile.read(required(planFile, "--reassignment-json-file"));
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

    // ---- actions

    /** Prints the reassignments that are under way. */
    private void list(ClusterClient client) throws CommandException {
        Map<TopicPartition, PartitionReassignment> all = new Reassignments(client).all();
        out().println(
                all.isEmpty() ? "No partition reassignments found." : "Current partition reassignments:");
        sorted(all).forEach((partition, each) -> out().println(ongoing(partition, each)));
    }

    /** Prints the replicas of topics, and others that spread them evenly over some brokers. */
    private void generate(ClusterClient client, Set<String> topics) throws CommandException {
        if (brokers.isEmpty())
            throw usageError("--generate needs --broker-list");
        for (String topic : topics)
            client.topic(topic);
        ReplicaLayout observed = ObservedLayout.read(client).layout();
        requireRunning(observed, brokers);
        ReplicaLayout layout = ignoresRacks ? withoutRacks(observed) : observed;
        Map<TopicPartition, List<Integer>> replicas = new HashMap<>();
        layout.partitions().stream().filter(each -> topics.contains(each.id().topic()))
                .forEach(each -> replicas.put(each.id(), each.replicas()));
        out().println("Current partition replica assignment");
        printJson(replicas);
        PlanGoal.spreadOver(layout, brokers).forTopics(topics).plan(layout).moves()
                .forEach(move -> replicas.put(move.partition(), move.to()));
        out().println();
        out().println("Proposed partition reassignment configuration");
        printJson(replicas);
    }

    private static ReplicaLayout withoutRacks(ReplicaLayout layout) {
        return new ReplicaLayout(
                layout.brokers().stream().map(each -> new LayoutBroker(each.id(), null, each.isRunning()))
                        .toList(),
                layout.partitions());
    }

    private static void requireRunning(ReplicaLayout layout, Set<Integer> brokers) throws CommandException {
        for (int id : brokers) {
            if (!layout.running().contains(id))
                throw new CommandException("Broker " + id + " is not running; start it, or leave it out");
        }
    }

    /** Starts reassignments, and prints the present replicas for the way back. */
    private void execute(ClusterClient client, Map<TopicPartition, List<Integer>> targets)
            throws CommandException {
        ObservedLayout observed = ObservedLayout.read(client);
        if (!observed.reassignments().isEmpty() && !isAdditional)
            throw new CommandException(
                    "Other reassignments are in progress (see --list); add --additional to start these too");
        observed.layout().requireTopics(targets.keySet().stream().map(TopicPartition::topic).toList(),
                client);
        List<PlannedMove> moves = moves(observed, targets);
        requireRunning(observed.layout(), moves.stream().flatMap(each -> each.adding().stream())
                .collect(Collectors.toCollection(TreeSet::new)));
        if (keepsFactor)
            requireFactors(moves);
        new Cordons(client).uncordonTargets(moves, observed.placements()::isBackFromMaintenance);
        printWayBack(moves);
        if (throttle != null)
            limit(client, observed, moves, throttle);
        new Reassignments(client).start(moves);
        out().println("Successfully started partition reassignment%s for %s".formatted(
                moves.size() == 1 ? "" : "s", joined(sorted(targets).keySet())));
    }

    private static void requireFactors(List<PlannedMove> moves) throws CommandException {
        for (PlannedMove move : moves) {
            if (move.from().size() != move.to().size())
                throw new CommandException(
                        "%s would have %d replicas instead of %d, which --disallow-replication-factor-change forbids"
                                .formatted(move.partition(), move.to().size(), move.from().size()));
        }
    }

    private void printWayBack(List<PlannedMove> moves) {
        out().println("Current partition replica assignment");
        out().println();
        printJson(moves.stream().collect(Collectors.toMap(PlannedMove::partition, PlannedMove::from)));
        out().println();
        out().println("Save this to use as the --reassignment-json-file option during rollback");
    }

    /** The moves to new replicas; one that is under way keeps the old replicas as its beginning. */
    private static List<PlannedMove> moves(ObservedLayout observed,
            Map<TopicPartition, List<Integer>> targets) throws CommandException {
        List<PlannedMove> moves = new ArrayList<>();
        for (Map.Entry<TopicPartition, List<Integer>> target : targets.entrySet()) {
            LayoutPartition current = observed.layout().partition(target.getKey());
            if (current == null)
                throw new CommandException("The file names " + target.getKey() + ", which does not exist");
            PartitionReassignment ongoing = observed.reassignments().get(target.getKey());
            List<Integer> from = ongoing == null ? current.replicas()
                    : Reassignments.toMove(target.getKey(), ongoing, 0).from();
            moves.add(new PlannedMove(target.getKey(), from, target.getValue(), current.bytes()));
        }
        return moves;
    }

    /** Limits the copies of new moves and of those that are under way. */
    private void limit(ClusterClient client, ObservedLayout observed, List<PlannedMove> moves,
            long bytesPerSecond)
            throws CommandException {
        Map<TopicPartition, PlannedMove> all = new HashMap<>();
        observed.reassignments().forEach(
                (partition, ongoing) -> all.put(partition, Reassignments.toMove(partition, ongoing, 0)));
        moves.forEach(each -> all.put(each.partition(), each));
        new CopyThrottle(client).set(all.values(), bytesPerSecond);
        out().println("Run --verify until the reassignment has ended, since it also removes the throttle");
        out().println("The inter-broker throttle limit was set to " + bytesPerSecond + " B/s");
    }

    /** Prints how far reassignments are, and removes the throttle when none is under way any more. */
    private void verify(ClusterClient client, Map<TopicPartition, List<Integer>> targets)
            throws CommandException {
        ObservedLayout observed = ObservedLayout.read(client);
        out().println("Status of partition reassignment:");
        sorted(targets).forEach((partition, target) -> {
            LayoutPartition current = observed.layout().partition(partition);
            out().println(status(partition, observed.reassignments().containsKey(partition),
                    current == null ? null : current.replicas(), target));
        });
        if (observed.reassignments().isEmpty() && !keepsThrottle)
            removeThrottle(client,
                    targets.keySet().stream().filter(each -> observed.layout().partition(each) != null)
                            .collect(Collectors.toSet()));
    }

    /** Ends those reassignments that are under way. */
    private void cancel(ClusterClient client, Set<TopicPartition> partitions) throws CommandException {
        Map<TopicPartition, PartitionReassignment> ongoing = new HashMap<>(new Reassignments(client).all());
        ongoing.keySet().retainAll(partitions);
        new Reassignments(client).cancel(ongoing.keySet());
        out().println(ongoing.isEmpty() ? "None of the specified partition reassignments are active."
                : "Successfully cancelled partition reassignment%s for: %s".formatted(
                        ongoing.size() == 1 ? "" : "s", joined(sorted(ongoing).keySet())));
        if (!keepsThrottle)
            removeThrottle(client, partitions);
    }

    private static void removeThrottle(ClusterClient client, Set<TopicPartition> partitions)
            throws CommandException {
        new CopyThrottle(client)
                .remove(partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet()));
    }

    // ---- the texts of Kafka's tool that scripts parse

    /** Sorts by topic and partition. */
    private static <V> SortedMap<TopicPartition, V> sorted(Map<TopicPartition, V> partitions) {
        SortedMap<TopicPartition, V> sorted = new TreeMap<>(TopicPartitions.BY_NAME);
        sorted.putAll(partitions);
        return sorted;
    }

    /** Prints replicas as a file for {@code --reassignment-json-file}, on one line. */
    private void printJson(Map<TopicPartition, List<Integer>> replicas) {
        record Partition(@Inline PartitionJson partition, List<Integer> replicas,
                @Key("log_dirs") List<String> logDirs) {}
        record Plan(int version, List<Partition> partitions) {}
        List<Partition> partitions = new ArrayList<>();
        sorted(replicas)
                .forEach((partition, brokers) -> partitions.add(new Partition(PartitionJson.of(partition),
                        brokers, Collections.nCopies(brokers.size(), "any"))));
        new JsonLines(out()).write(new Plan(1, partitions));
    }

    /**
     * Says for {@code --verify} how far a partition is.
     *
     * @param current its replicas; null if it does not exist
     */
    private static String status(TopicPartition partition, boolean isMoving, @Nullable List<Integer> current,
            List<Integer> target) {
        if (isMoving)
            return "Reassignment of partition " + partition + " is still in progress.";
        if (target.equals(current))
            return "Reassignment of partition " + partition + " is completed.";
        return "There is no active reassignment of partition %s, but replica set is %s rather than %s."
                .formatted(partition, current == null ? "" : joined(current), joined(target));
    }

    /** Describes a reassignment for {@code --list}. */
    private static String ongoing(TopicPartition partition, PartitionReassignment reassignment) {
        return "%s: replicas: %s.%s%s".formatted(partition, joined(reassignment.replicas()),
                optional(" adding: ", reassignment.addingReplicas()),
                optional(" removing: ", reassignment.removingReplicas()));
    }

    private static String optional(String label, List<Integer> brokers) {
        return brokers.isEmpty() ? "" : label + joined(brokers) + ".";
    }

    /** Joins partitions or brokers with commas. */
    private static String joined(Collection<?> items) {
        return items.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}

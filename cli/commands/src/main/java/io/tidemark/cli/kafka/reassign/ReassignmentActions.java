package io.tidemark.cli.kafka.reassign;

import io.tidemark.cli.reassign.Cordons;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.plan.CopyThrottle;
import io.tidemark.common.admin.plan.LayoutBroker;
import io.tidemark.common.admin.plan.LayoutPartition;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.plan.PlanGoal;
import io.tidemark.common.admin.plan.PlannedMove;
import io.tidemark.common.admin.plan.Reassignments;
import io.tidemark.common.admin.plan.ReplicaLayout;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.JsonLines.Key;
import io.tidemark.common.admin.text.PartitionJson;
import java.io.PrintWriter;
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

/** What {@code kafka-reassign-partitions.sh} does, each with Kafka's output. */
final class ReassignmentActions {
    /**
     * The limits of {@code --execute}.
     *
     * @param bytesPerSecond how much each broker copies; null for no limit
     * @param isAdditional whether other reassignments may be under way
     * @param keepsFactor whether the number of replicas has to stay
     */
    record Limits(@Nullable Long bytesPerSecond, boolean isAdditional, boolean keepsFactor) {}

    private final ClusterClient clusterClient;
    private final PrintWriter out;
    private final Reassignments reassignments;
    private final CopyThrottle throttle;

    ReassignmentActions(ClusterClient clusterClient, PrintWriter out) {
        this.clusterClient = clusterClient;
        this.out = out;
        this.reassignments = new Reassignments(clusterClient);
        this.throttle = new CopyThrottle(clusterClient);
    }

    /** Prints the reassignments that are under way. */
    void list() throws CommandException {
        Map<TopicPartition, PartitionReassignment> all = reassignments.all();
        out.println(all.isEmpty() ? "No partition reassignments found." : "Current partition reassignments:");
        ReassignmentText.sorted(all)
                .forEach((partition, each) -> out.println(ReassignmentText.ongoing(partition, each)));
    }

    /** Prints the replicas of topics, and others that spread them evenly over some brokers. */
    void generate(Set<String> topics, Set<Integer> brokers, boolean ignoresRacks) throws CommandException {
        for (String topic : topics)
            clusterClient.topic(topic);
        ReplicaLayout observed = ObservedLayout.read(clusterClient).layout();
        requireRunning(observed, brokers);
        ReplicaLayout layout = ignoresRacks ? withoutRacks(observed) : observed;
        Map<TopicPartition, List<Integer>> replicas = new HashMap<>();
        layout.partitions().stream().filter(each -> topics.contains(each.id().topic()))
                .forEach(each -> replicas.put(each.id(), each.replicas()));
        out.println("Current partition replica assignment");
        ReassignmentText.printJson(out, replicas);
        PlanGoal.spreadOver(layout, brokers).forTopics(topics).plan(layout).moves()
                .forEach(move -> replicas.put(move.partition(), move.to()));
        out.println();
        out.println("Proposed partition reassignment configuration");
        ReassignmentText.printJson(out, replicas);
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
    void execute(Map<TopicPartition, List<Integer>> targets, Limits limits) throws CommandException {
        ObservedLayout observed = ObservedLayout.read(clusterClient);
        if (!observed.reassignments().isEmpty() && !limits.isAdditional())
            throw new CommandException(
                    "Other reassignments are in progress (see --list); add --additional to start these too");
        observed.layout().requireTopics(targets.keySet().stream().map(TopicPartition::topic).toList(),
                clusterClient);
        List<PlannedMove> moves = moves(observed, targets);
        requireRunning(observed.layout(), moves.stream().flatMap(each -> each.adding().stream())
                .collect(Collectors.toCollection(TreeSet::new)));
        if (limits.keepsFactor())
            requireFactors(moves);
        new Cordons(clusterClient).uncordonTargets(moves, observed.placements()::isBackFromMaintenance);
        printWayBack(moves);
        if (limits.bytesPerSecond() != null)
            limit(observed, moves, limits.bytesPerSecond());
        reassignments.start(moves);
        out.println("Successfully started partition reassignment%s for %s".formatted(
                moves.size() == 1 ? "" : "s",
                ReassignmentText.list(ReassignmentText.sorted(targets).keySet())));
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
        out.println("Current partition replica assignment");
        out.println();
        ReassignmentText.printJson(out,
                moves.stream().collect(Collectors.toMap(PlannedMove::partition, PlannedMove::from)));
        out.println();
        out.println("Save this to use as the --reassignment-json-file option during rollback");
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
    private void limit(ObservedLayout observed, List<PlannedMove> moves, long bytesPerSecond)
            throws CommandException {
        Map<TopicPartition, PlannedMove> all = new HashMap<>();
        observed.reassignments()
                .forEach((partition, ongoing) -> all.put(partition,
                        Reassignments.toMove(partition, ongoing, 0)));
        moves.forEach(each -> all.put(each.partition(), each));
        throttle.set(all.values(), bytesPerSecond);
        out.println("Run --verify until the reassignment has ended, since it also removes the throttle");
        out.println("The inter-broker throttle limit was set to " + bytesPerSecond + " B/s");
    }

    /** Prints how far reassignments are, and removes the throttle when none is under way any more. */
    void verify(Map<TopicPartition, List<Integer>> targets, boolean keepsThrottle) throws CommandException {
        ObservedLayout observed = ObservedLayout.read(clusterClient);
        out.println("Status of partition reassignment:");
        ReassignmentText.sorted(targets).forEach((partition, target) -> {
            LayoutPartition current = observed.layout().partition(partition);
            out.println(ReassignmentText.status(partition, observed.reassignments().containsKey(partition),
                    current == null ? null : current.replicas(), target));
        });
        if (observed.reassignments().isEmpty() && !keepsThrottle)
            removeThrottle(targets.keySet().stream().filter(each -> observed.layout().partition(each) != null)
                    .collect(Collectors.toSet()));
    }

    /** Ends those reassignments that are under way. */
    void cancel(Set<TopicPartition> partitions, boolean keepsThrottle) throws CommandException {
        Map<TopicPartition, PartitionReassignment> ongoing = new HashMap<>(reassignments.all());
        ongoing.keySet().retainAll(partitions);
        reassignments.cancel(ongoing.keySet());
        out.println(ongoing.isEmpty() ? "None of the specified partition reassignments are active."
                : "Successfully cancelled partition reassignment%s for: %s".formatted(
                        ongoing.size() == 1 ? "" : "s",
                        ReassignmentText.list(ReassignmentText.sorted(ongoing).keySet())));
        if (!keepsThrottle)
            removeThrottle(partitions);
    }

    private void removeThrottle(Set<TopicPartition> partitions) throws CommandException {
        throttle.remove(partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet()));
    }

    /** The texts of Kafka's tool that scripts parse. */
    private static final class ReassignmentText {
        private ReassignmentText() {}

        /** Sorts by topic and partition. */
        static <V> SortedMap<TopicPartition, V> sorted(Map<TopicPartition, V> partitions) {
            SortedMap<TopicPartition, V> sorted = new TreeMap<>(TopicPartitions.BY_NAME);
            sorted.putAll(partitions);
            return sorted;
        }

        /** Prints replicas as a file for {@code --reassignment-json-file}, on one line. */
        static void printJson(PrintWriter out, Map<TopicPartition, List<Integer>> replicas) {
            record Partition(@Inline PartitionJson partition, List<Integer> replicas,
                    @Key("log_dirs") List<String> logDirs) {}
            record Plan(int version, List<Partition> partitions) {}
            List<Partition> partitions = new ArrayList<>();
            sorted(replicas)
                    .forEach((partition, brokers) -> partitions.add(new Partition(PartitionJson.of(partition),
                            brokers, Collections.nCopies(brokers.size(), "any"))));
            new JsonLines(out).write(new Plan(1, partitions));
        }

        /**
         * Says for {@code --verify} how far a partition is.
         *
         * @param current its replicas; null if it does not exist
         */
        static String status(TopicPartition partition, boolean isMoving, @Nullable List<Integer> current,
                List<Integer> target) {
            if (isMoving)
                return "Reassignment of partition " + partition + " is still in progress.";
            if (target.equals(current))
                return "Reassignment of partition " + partition + " is completed.";
            return "There is no active reassignment of partition %s, but replica set is %s rather than %s."
                    .formatted(partition, current == null ? "" : list(current), list(target));
        }

        /** Describes a reassignment for {@code --list}. */
        static String ongoing(TopicPartition partition, PartitionReassignment reassignment) {
            return "%s: replicas: %s.%s%s".formatted(partition, list(reassignment.replicas()),
                    optional(" adding: ", reassignment.addingReplicas()),
                    optional(" removing: ", reassignment.removingReplicas()));
        }

        private static String optional(String label, List<Integer> brokers) {
            return brokers.isEmpty() ? "" : label + list(brokers) + ".";
        }

        /** Joins partitions or brokers with commas. */
        static String list(Collection<?> items) {
            return items.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
    }
}

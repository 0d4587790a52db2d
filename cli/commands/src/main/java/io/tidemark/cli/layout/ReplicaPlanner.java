package io.tidemark.cli.layout;

import io.tidemark.cli.CommandException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Plans where replicas are to lie. Replicas that have to move, because their broker leaves or the replication factor
 * changes, go to the brokers with the smallest share. An even plan then moves replicas, the smallest partitions first,
 * until the shares of all receivers are even ({@link EvenShares}), with as few moves as that takes. Last, the order of
 * replicas changes until preferred leaders are even, which copies nothing.
 *
 * <p>Replicas of a partition lie in different racks as far as there are racks, and no move for even shares brings two
 * of them together. Each move for even shares lowers the same sum of squares, so planning ends, and the plan for its
 * own result is empty.
 */
public final class ReplicaPlanner {
    /** A rule for moving a replica of a topic from one broker to another. */
    @FunctionalInterface
    private interface Rule {
        boolean allows(int topic, int from, int to);
    }

    private static final int NONE = -1;

    private final PlanGoal goal;
    private final int[] ids;
    private final int[] racks;
    private final boolean[] isReceiver;
    private final boolean[] isLeaving;
    private final int replacement;
    private final EvenShares replicas;
    private final EvenShares leaders;
    private final long[] bytes;
    private final List<DraftPartition> partitions = new ArrayList<>();

    private ReplicaPlanner(ReplicaLayout layout, PlanGoal goal) {
        this.goal = goal;
        ids = layout.brokerIds().stream().mapToInt(Integer::intValue).toArray();
        racks = racks(layout, ids);
        isReceiver = new boolean[ids.length];
        isLeaving = new boolean[ids.length];
        bytes = new long[ids.length];
        Map<Integer, Integer> numbers = new HashMap<>();
        for (int i = 0; i < ids.length; i++) {
            numbers.put(ids[i], i);
            isReceiver[i] = goal.receivers().contains(ids[i]);
            isLeaving[i] = goal.leaving().contains(ids[i]);
        }
        replacement = goal.replacement().isPresent()
                ? Objects.requireNonNull(numbers.get(goal.replacement().getAsInt()))
                : NONE;
        Map<String, Integer> topics = new TreeMap<>();
        layout.partitions().forEach(each -> topics.putIfAbsent(each.id().topic(), topics.size()));
        replicas = new EvenShares(topics.size(), isReceiver);
        leaders = new EvenShares(topics.size(), isReceiver);
        for (LayoutPartition each : layout.partitions())
            add(new DraftPartition(each, Objects.requireNonNull(topics.get(each.id().topic())),
                    each.replicas().stream()
                            .mapToInt(broker -> Objects.requireNonNull(numbers.get(broker))).toArray()));
    }

    /** Numbers the racks; a broker without one gets a number of its own. */
    private static int[] racks(ReplicaLayout layout, int[] ids) {
        Map<String, Integer> numbers = new HashMap<>();
        int[] racks = new int[ids.length];
        for (int i = 0; i < ids.length; i++) {
            LayoutBroker broker = layout.broker(ids[i]);
            String rack = broker == null ? null : broker.rack();
            int number = i;
            racks[i] = rack == null ? i : numbers.computeIfAbsent(rack, _ -> number);
        }
        return racks;
    }

    private void add(DraftPartition partition) {
        if (goal.mayMove(partition.current().id().topic()))
            partitions.add(partition);
        leaders.add(partition.topic(), partition.broker(0));
        for (int i = 0; i < partition.size(); i++) {
            replicas.add(partition.topic(), partition.broker(i));
            bytes[partition.broker(i)] += partition.current().bytes();
        }
    }

    /**
     * Plans a reassignment.
     *
     * @throws CommandException if the receivers cannot hold the replicas, with a sentence for the operator
     */
    public static ReassignmentPlan plan(ReplicaLayout layout, PlanGoal goal) throws CommandException {
        ReplicaPlanner planner = new ReplicaPlanner(layout, goal);
        planner.meetRequirements();
        if (goal.isEven())
            planner.evenReplicas();
        if (goal.replacement().isEmpty())
            planner.evenLeaders();
        return new ReassignmentPlan(planner.moves());
    }

    private List<PlannedMove> moves() {
        List<PlannedMove> moves = new ArrayList<>();
        for (DraftPartition each : partitions) {
            List<Integer> planned = brokerIds(each);
            LayoutPartition current = each.current();
            if (!planned.equals(current.replicas()))
                moves.add(new PlannedMove(current.id(), current.replicas(), planned, current.bytes()));
        }
        return moves;
    }

    private List<Integer> brokerIds(DraftPartition partition) {
        List<Integer> brokers = new ArrayList<>();
        for (int i = 0; i < partition.size(); i++)
            brokers.add(ids[partition.broker(i)]);
        return brokers;
    }

    // ---- what has to change

    /** Handles the largest partitions first, so that the sizes of those that move become even too. */
    private void meetRequirements() throws CommandException {
        List<DraftPartition> largestFirst = new ArrayList<>(partitions);
        largestFirst
                .sort(Comparator.comparingLong((DraftPartition each) -> each.current().bytes()).reversed());
        for (DraftPartition each : largestFirst) {
            int factor = goal.factor().orElse(each.size());
            while (each.size() > factor)
                remove(each, mostDispensable(each));
            for (int i = 0; i < each.size(); i++) {
                if (isLeaving[each.broker(i)])
                    move(each, i, receiver(each, i));
            }
            while (each.size() < factor)
                append(each, receiver(each, NONE));
        }
        if (goal.isEven())
            largestFirst.forEach(this::spreadOverRacks);
    }

    private void remove(DraftPartition partition, int position) {
        int broker = partition.broker(position);
        if (position == 0)
            leaders.move(partition.topic(), broker, partition.broker(1));
        replicas.remove(partition.topic(), broker);
        bytes[broker] -= partition.current().bytes();
        partition.remove(position);
    }

    private void append(DraftPartition partition, int broker) {
        replicas.add(partition.topic(), broker);
        bytes[broker] += partition.current().bytes();
        partition.append(broker);
    }

    private void move(DraftPartition partition, int position, int to) {
        int from = partition.broker(position);
        replicas.move(partition.topic(), from, to);
        if (position == 0)
            leaders.move(partition.topic(), from, to);
        bytes[from] -= partition.current().bytes();
        bytes[to] += partition.current().bytes();
        partition.replace(position, to);
    }

    /** The position of the replica to remove: on a leaving broker, else beside another in its rack, else the largest share. */
    private int mostDispensable(DraftPartition partition) {
        int found = 0;
        for (int i = 1; i < partition.size(); i++) {
            if (compareDispensable(partition, i, found) >= 0)
                found = i;
        }
        return found;
    }

    private int compareDispensable(DraftPartition partition, int a, int b) {
        int order = Boolean.compare(isLeaving[partition.broker(a)], isLeaving[partition.broker(b)]);
        if (order == 0)
            order = Boolean.compare(!isReceiver[partition.broker(a)], !isReceiver[partition.broker(b)]);
        if (order == 0)
            order = Boolean.compare(sharesRack(partition, a, partition.broker(a)),
                    sharesRack(partition, b, partition.broker(b)));
        return order != 0 ? order
                : replicas.compare(partition.topic(), partition.broker(a), partition.broker(b));
    }

    /** Finds the broker for the replica at a position, or for a further one. */
    private int receiver(DraftPartition partition, int position) throws CommandException {
        if (position != NONE && replacement != NONE && !partition.isOn(replacement))
            return replacement;
        int found = NONE;
        for (int each = 0; each < ids.length; each++) {
            if (isReceiver[each] && !partition.isOn(each)
                    && (found == NONE || compareReceivers(partition, position, each, found) < 0))
                found = each;
        }
        if (found == NONE)
            throw new CommandException(tooFewReceivers(partition));
        return found;
    }

    private int compareReceivers(DraftPartition partition, int position, int a, int b) {
        int order = Boolean.compare(sharesRack(partition, position, a), sharesRack(partition, position, b));
        if (order == 0)
            order = replicas.compare(partition.topic(), a, b);
        return order != 0 ? order : Long.compare(bytes[a], bytes[b]);
    }

    private String tooFewReceivers(DraftPartition partition) {
        int factor = goal.factor().orElse(partition.current().replicas().size());
        return "%s needs %d replicas, and only %s may hold them; start or allow another broker, or choose fewer replicas"
                .formatted(partition.current().id(), factor, brokers(goal.receivers().size()));
    }

    private static String brokers(int count) {
        return count == 1 ? "1 running broker" : count + " running brokers";
    }

    /** Whether another replica than the one at a position is in a broker's rack. */
    private boolean sharesRack(DraftPartition partition, int position, int broker) {
        for (int i = 0; i < partition.size(); i++) {
            if (i != position && racks[partition.broker(i)] == racks[broker])
                return true;
        }
        return false;
    }

    /** Moves replicas that share a rack to racks without a replica, as far as there are any. */
    private void spreadOverRacks(DraftPartition partition) {
        for (int i = partition.size() - 1; i >= 0; i--) {
            if (!isReceiver[partition.broker(i)] || !sharesRack(partition, i, partition.broker(i)))
                continue;
            int to = smallestShare(partition, i, (_, _, _) -> true);
            if (to != NONE && !sharesRack(partition, i, to))
                move(partition, i, to);
        }
    }

    // ---- even shares

    /** The first rules find the fewest moves; the last one finds those that racks have kept the others from. */
    private void evenReplicas() {
        List<DraftPartition> smallestFirst = new ArrayList<>(partitions);
        smallestFirst.sort(Comparator.comparingLong(each -> each.current().bytes()));
        for (Rule rule : List.<Rule>of(replicas::isNeededForTopic, replicas::isNeededForTotal,
                replicas::isImprovedBy)) {
            boolean hasMoved = true;
            while (hasMoved) {
                hasMoved = false;
                for (DraftPartition each : smallestFirst)
                    hasMoved |= evenReplicas(each, rule);
            }
        }
    }

    private boolean evenReplicas(DraftPartition partition, Rule rule) {
        boolean hasMoved = false;
        for (int i = 0; i < partition.size(); i++) {
            if (!isReceiver[partition.broker(i)])
                continue;
            int to = smallestShare(partition, i, rule);
            if (to != NONE) {
                move(partition, i, to);
                hasMoved = true;
            }
        }
        return hasMoved;
    }

    /** The receiver with the smallest share that a replica may move to without joining another one in a rack. */
    private int smallestShare(DraftPartition partition, int position, Rule rule) {
        int from = partition.broker(position);
        boolean isRackShared = sharesRack(partition, position, from);
        int found = NONE;
        for (int to = 0; to < ids.length; to++) {
            if (isReceiver[to] && rule.allows(partition.topic(), from, to) && !partition.isOn(to)
                    && (isRackShared || !sharesRack(partition, position, to))
                    && (found == NONE || compareReceivers(partition, position, to, found) < 0))
                found = to;
        }
        return found;
    }

    /** Changes the order of replicas: of all partitions in an even plan, otherwise of those that move. */
    private void evenLeaders() {
        List<DraftPartition> changeable = partitions.stream()
                .filter(each -> goal.isEven() || !brokerIds(each).equals(each.current().replicas())).toList();
        boolean hasChanged = true;
        while (hasChanged) {
            hasChanged = false;
            for (DraftPartition each : changeable)
                hasChanged |= evenLeader(each);
        }
    }

    private boolean evenLeader(DraftPartition partition) {
        int leader = partition.broker(0);
        int found = 0;
        for (int i = 1; i < partition.size(); i++) {
            int candidate = partition.broker(i);
            if (isReceiver[candidate] && leaders.isImprovedBy(partition.topic(), leader, candidate)
                    && leaders.compare(partition.topic(), candidate, partition.broker(found)) < 0)
                found = i;
        }
        if (found == 0)
            return false;
        leaders.move(partition.topic(), leader, partition.broker(found));
        partition.swap(0, found);
        return true;
    }
}

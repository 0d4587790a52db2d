package io.tidemark.common.balance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The replicas while a plan is made. Partitions are numbered from 0 in the order of their sizes, so that a sorted set of
 * numbers is sorted by size, too.
 */
final class BalanceDraft {
    private static final int NONE = -1;
    private static final Comparator<BalancePartition> BY_SIZE = Comparator
            .comparingLong(BalancePartition::bytes).thenComparing(BalancePartition::topic)
            .thenComparingInt(BalancePartition::number);

    private final BrokerTable brokers;
    private final List<BalancePartition> partitions;
    private final int[][] originals;
    private final int[][] replicas;

    /** The most replicas of a partition in one rack, by their number. */
    private final int[] mostInOneRack;

    private final long[] room;
    private final SortedNumbers[] held;
    private final @Nullable MoveReason[] reasons;

    /** The partitions in the order in which their last change was decided. */
    private final long[] changes;
    private long changeCount;

    BalanceDraft(BalanceInput input) {
        brokers = new BrokerTable(input);
        partitions = input.partitions().stream().sorted(BY_SIZE).toList();
        originals = new int[partitions.size()][];
        replicas = new int[partitions.size()][];
        mostInOneRack = new int[brokers.size() + 1];
        reasons = new MoveReason[partitions.size()];
        changes = new long[partitions.size()];
        room = new long[brokers.size()];
        held = new SortedNumbers[brokers.size()];
        for (int broker = 0; broker < room.length; broker++) {
            room[broker] = brokers.broker(broker).roomBytes();
            held[broker] = new SortedNumbers();
        }
        Arrays.setAll(mostInOneRack, brokers::mostInOneRack);
        for (int each = 0; each < replicas.length; each++) {
            originals[each] = brokers.numbersOf(partitions.get(each).replicas());
            replicas[each] = originals[each].clone();
            if (partitions.get(each).isMovable())
                for (int broker : replicas[each])
                    held[broker].add(each);
        }
    }

    BrokerTable brokers() {
        return brokers;
    }

    int size() {
        return replicas.length;
    }

    BalancePartition partition(int partition) {
        return partitions.get(partition);
    }

    /** The brokers that hold a partition, the preferred leader first. The caller does not change the array. */
    int[] replicas(int partition) {
        return replicas[partition];
    }

    /** The movable partitions on a broker, the smallest first. */
    SortedNumbers held(int broker) {
        return held[broker];
    }

    boolean isOn(int partition, int broker) {
        return position(partition, broker) >= 0;
    }

    private int position(int partition, int broker) {
        int[] on = replicas[partition];
        for (int i = 0; i < on.length; i++) {
            if (on[i] == broker)
                return i;
        }
        return -1;
    }

    /** Whether a broker can get a replica of a partition, apart from racks. */
    boolean hasRoom(int partition, int to) {
        return brokers.isActive(to) && !isOn(partition, to)
                && (isOriginal(partition, to) || room[to] >= partitions.get(partition).bytes());
    }

    private boolean isOriginal(int partition, int broker) {
        for (int each : originals[partition]) {
            if (each == broker)
                return true;
        }
        return false;
    }

    /** By how many replicas the rack of a broker exceeds what it may have of a partition. */
    int rackExcess(int partition, int broker) {
        return neighbours(partition, NONE, broker) - mostInOneRack[replicas[partition].length];
    }

    /** How many replicas a broker's rack has, apart from the one on another broker. */
    int neighbours(int partition, int without, int broker) {
        int count = 0;
        for (int each : replicas[partition])
            count += each != without && brokers.rack(each) == brokers.rack(broker) ? 1 : 0;
        return count;
    }

    /**
     * Finds the broker for a replica: in the rack with the fewest others, the one with the smallest share; -1 if none.
     *
     * @param from the broker that has it now; -1 for an additional replica
     */
    int receiver(int partition, int from, Shares shares, IntPredicate isAllowed) {
        int found = NONE;
        for (int to = 0; to < brokers.size(); to++) {
            if (!isAllowed.test(to) || !hasRoom(partition, to))
                continue;
            int order = found == NONE ? -1
                    : neighbours(partition, from, to) - neighbours(partition, from, found);
            if (order < 0 || (order == 0 && shares.compare(partition, to, found) < 0))
                found = to;
        }
        return found;
    }

    /** Whether a replica can move without making racks less even. */
    boolean canMove(int partition, int from, int to) {
        return hasRoom(partition, to)
                && (brokers.rack(from) == brokers.rack(to) || rackExcess(partition, to) < 0);
    }

    /** Whether {@link #canMove} allows a replica to change its rack at all. Moves within racks do not change that. */
    boolean canChangeRacks(int partition) {
        int most = mostInOneRack[replicas[partition].length];
        int inFullRacks = 0;
        for (int broker : replicas[partition])
            inFullRacks += rackExcess(partition, broker) == 0 ? 1 : 0;
        return inFullRacks < most * brokers.racks();
    }

    /** Moves a replica, and with it the preferred leader if it is that. */
    void move(int partition, int from, int to, MoveReason reason) {
        replicas[partition][position(partition, from)] = to;
        held[from].remove(partition);
        held[to].add(partition);
        long bytes = partitions.get(partition).bytes();
        if (!isOriginal(partition, from))
            room[from] += bytes;
        if (!isOriginal(partition, to))
            room[to] -= bytes;
        note(partition, reason);
    }

    /** Adds a replica after the others. */
    void add(int partition, int to) {
        replicas[partition] = IntStream.concat(Arrays.stream(replicas[partition]), IntStream.of(to))
                .toArray();
        held[to].add(partition);
        room[to] -= partitions.get(partition).bytes();
        note(partition, MoveReason.of(BalanceGoal.FACTOR, brokers.id(to)));
    }

    void remove(int partition, int from) {
        replicas[partition] = Arrays.stream(replicas[partition]).filter(each -> each != from).toArray();
        held[from].remove(partition);
        note(partition, MoveReason.of(BalanceGoal.FACTOR, brokers.id(from)));
    }

    boolean isChanged(int partition) {
        return !Arrays.equals(replicas[partition], originals[partition]);
    }

    /** Makes another replica the preferred leader. */
    void lead(int partition, int leader, MoveReason reason) {
        int[] on = replicas[partition];
        int position = position(partition, leader);
        on[position] = on[0];
        on[0] = leader;
        if (!isCopied(partition))
            note(partition, reason);
    }

    private void note(int partition, MoveReason reason) {
        reasons[partition] = reason;
        changes[partition] = ++changeCount;
    }

    private boolean isCopied(int partition) {
        for (int each : replicas[partition]) {
            if (!isOriginal(partition, each))
                return true;
        }
        return false;
    }

    /** Restores the order of replicas that have moved away and back. */
    void restoreOrder() {
        for (int each = 0; each < replicas.length; each++) {
            if (!isCopied(each))
                replicas[each] = originals[each].clone();
        }
    }

    /** What has changed, in the order of the decisions. */
    List<BalanceMove> moves() {
        List<Integer> changed = new ArrayList<>();
        for (int each = 0; each < replicas.length; each++) {
            if (isChanged(each))
                changed.add(each);
        }
        changed.sort(Comparator.comparingLong(each -> changes[each]));
        List<BalanceMove> moves = new ArrayList<>();
        for (int each : changed) {
            MoveReason reason = reasons[each];
            if (reason != null)
                moves.add(new BalanceMove(partitions.get(each), brokers.idsOf(replicas[each]), reason));
        }
        return moves;
    }

    /** What each broker has now. */
    List<BrokerShare> shares() {
        int[] counts = new int[brokers.size()];
        int[] leaders = new int[brokers.size()];
        long[] bytes = new long[brokers.size()];
        long[] load = new long[brokers.size()];
        for (int each = 0; each < replicas.length; each++) {
            BalancePartition partition = partitions.get(each);
            for (int broker : replicas[each]) {
                boolean isLeader = broker == replicas[each][0];
                counts[broker]++;
                leaders[broker] += isLeader ? 1 : 0;
                bytes[broker] += partition.bytes();
                load[broker] += isLeader ? partition.leaderLoad() : partition.bytesPerSecond();
            }
        }
        List<BrokerShare> shares = new ArrayList<>();
        for (int each = 0; each < counts.length; each++)
            shares.add(new BrokerShare(brokers.id(each), counts[each], leaders[each], bytes[each],
                    load[each]));
        return shares;
    }
}

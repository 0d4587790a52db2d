package io.tidemark.common.balance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Moves replicas until the brokers have even shares of replicas, bytes and load, as far as single moves and exchanges of
 * two partitions achieve that. Each step lowers the same sum of squared deviations, so it ends.
 */
final class EvenReplicas {
    /** How many partitions near the ideal size are examined for a move. */
    private static final int NEAR = 6;

    /** How many brokers are examined first as the other side of a move; all others only if none of these fits. */
    private static final int FIRST_PARTNERS = 12;

    /** A smaller improvement is not worth a move. */
    private static final double LEAST_GAIN = 1e-6;

    /** Differences of so many bytes a broker do not matter. */
    private static final long LEAST_BYTES = 16L << 20;

    /** Differences of so many bytes a second do not matter. */
    private static final long LEAST_LOAD = 1L << 20;

    /** Load changes by itself, so copying is only worth it for large differences. */
    private static final double LOAD_TOLERANCE = 0.4;

    private static final int NONE = -1;

    private final BalanceDraft draft;
    private final BrokerTable brokers;
    private final Evenness replicas;
    private final Evenness bytes;
    private final Evenness load;

    /**
     * The partitions of each broker that may go to another rack. With a replica in each rack there are none, and a
     * search among all its partitions would fail again for each move.
     */
    private final SortedNumbers[] unconfined;

    /** The active brokers. They keep their order from the last move, so sorting them again takes little. */
    private final List<Integer> partners;

    // The best step that was found, and its gain
    private double gain;
    private int from;
    private int to;
    private int moved;
    private int exchanged;

    /** Whether a step between the two brokers that are examined now was found. */
    private boolean hasStep;

    EvenReplicas(BalanceDraft draft) {
        this.draft = draft;
        brokers = draft.brokers();
        replicas = new Evenness(brokers, Evenness.TOLERANCE, Math.nextDown(1.0));
        bytes = new Evenness(brokers, Evenness.TOLERANCE, LEAST_BYTES);
        load = new Evenness(brokers, LOAD_TOLERANCE, LEAST_LOAD);
        partners = new ArrayList<>(
                IntStream.range(0, brokers.size()).filter(brokers::isActive).boxed().toList());
        unconfined = new SortedNumbers[brokers.size()];
        Arrays.setAll(unconfined, _ -> new SortedNumbers());
        for (int each = 0; each < draft.size(); each++) {
            boolean isUnconfined = isUnconfined(each);
            for (int broker : draft.replicas(each)) {
                if (isUnconfined)
                    unconfined[broker].add(each);
                replicas.add(broker, 1);
                bytes.add(broker, draft.partition(each).bytes());
                load.add(broker, draft.partition(each).meanLoad());
            }
        }
    }

    private boolean isUnconfined(int partition) {
        return draft.partition(partition).isMovable() && draft.canChangeRacks(partition);
    }

    /** The partitions of one broker among which to search for a move to another, the smallest first. */
    private SortedNumbers candidates(int source, int target) {
        return brokers.rack(source) == brokers.rack(target) ? draft.held(source) : unconfined[source];
    }

    void run() {
        boolean hasMoved = replicas.isUneven() || bytes.isUneven() || load.isUneven();
        while (hasMoved) {
            hasMoved = evenOut(replicas, BalanceGoal.REPLICAS);
            hasMoved |= evenOut(bytes, BalanceGoal.BYTES);
            hasMoved |= evenOut(load, BalanceGoal.LOAD);
        }
    }

    /** Improves the broker that is furthest from the mean, until no broker beyond the bound can be improved. */
    private boolean evenOut(Evenness shares, BalanceGoal goal) {
        boolean hasMoved = false;
        boolean[] isStuck = new boolean[brokers.size()];
        for (int broker = worst(shares, isStuck); broker != NONE; broker = worst(shares, isStuck)) {
            if (findStep(shares, goal, broker)) {
                apply(new MoveReason(goal, brokers.id(broker), shares.percent(broker), false));
                hasMoved = true;
            } else {
                isStuck[broker] = true;
            }
        }
        return hasMoved;
    }

    private int worst(Evenness shares, boolean[] isStuck) {
        int worst = NONE;
        double furthest = shares.bound();
        double mean = shares.mean();
        for (int each : partners) {
            double distance = Math.abs(shares.value(each) - mean);
            if (!isStuck[each] && (distance > furthest || (distance == furthest && each < worst))) {
                worst = each;
                furthest = distance;
            }
        }
        return worst;
    }

    private boolean findStep(Evenness shares, BalanceGoal goal, int broker) {
        gain = LEAST_GAIN;
        boolean isAbove = shares.value(broker) > shares.mean();
        int direction = isAbove ? 1 : -1;
        partners.sort((a, b) -> {
            int order = Long.compare(direction * shares.value(a), direction * shares.value(b));
            return order != 0 ? order : a - b;
        });
        int examined = 0;
        for (int partner : partners) {
            if (examined++ >= FIRST_PARTNERS && gain > LEAST_GAIN)
                break;
            int giver = isAbove ? broker : partner;
            int taker = isAbove ? partner : broker;
            if (shares.value(giver) > shares.value(taker))
                findStep(goal, giver, taker);
        }
        return gain > LEAST_GAIN;
    }

    private void findStep(BalanceGoal goal, int giver, int taker) {
        hasStep = false;
        double count = (replicas.value(giver) - replicas.value(taker)) / 2.0;
        double size = Math.max(0, (bytes.value(giver) - bytes.value(taker)) / 2.0);
        if (goal == BalanceGoal.LOAD) {
            relieve(giver, taker);
            return;
        }
        if (count >= 1)
            examineMoves(giver, taker, size / count);
        if (!hasStep)
            examineMoves(giver, taker, size);
        if (!hasStep && goal == BalanceGoal.BYTES)
            examineExchanges(giver, taker, size);
    }

    /** Examines moves of partitions of about a size. */
    private void examineMoves(int giver, int taker, double size) {
        SortedNumbers held = candidates(giver, taker);
        int ideal = firstOfSize(held, size);
        int examined = 0;
        for (int i = ideal; i < held.size() && examined < NEAR; i++)
            examined += examine(giver, taker, held.get(i), NONE);
        examined = 0;
        for (int i = ideal - 1; i >= 0 && examined < NEAR; i--)
            examined += examine(giver, taker, held.get(i), NONE);
    }

    /** Examines exchanges in which the giver's partition is larger by about a size. */
    private void examineExchanges(int giver, int taker, double size) {
        SortedNumbers held = candidates(giver, taker);
        int ideal = firstOfSize(held, size);
        int examined = 0;
        for (int i = ideal; i < held.size() && examined < NEAR; i++)
            examined += examineExchange(giver, taker, held.get(i), size);
        examined = 0;
        for (int i = ideal - 1; i >= 0 && examined < NEAR; i--)
            examined += examineExchange(giver, taker, held.get(i), size);
    }

    private int examineExchange(int giver, int taker, int partition, double size) {
        if (!draft.canMove(partition, giver, taker))
            return 0;
        SortedNumbers held = candidates(taker, giver);
        int ideal = firstOfSize(held, draft.partition(partition).bytes() - size);
        int examined = 0;
        for (int i = ideal; i < held.size() && examined < NEAR; i++)
            examined += examine(giver, taker, partition, held.get(i));
        examined = 0;
        for (int i = ideal - 1; i >= 0 && examined < NEAR; i--)
            examined += examine(giver, taker, partition, held.get(i));
        return 1;
    }

    /** Examines moves of partitions with about the load that is to move, and exchanges for others of their size. */
    private void relieve(int giver, int taker) {
        for (int partition : nearestLoad(giver, (load.value(giver) - load.value(taker)) / 2)) {
            if (partition != NONE && examine(giver, taker, partition, NONE) > 0)
                examineExchange(giver, taker, partition, 0);
        }
    }

    /** The partitions of a broker whose load is the nearest to a value, and {@link #NONE} where there are fewer. */
    private int[] nearestLoad(int broker, long wanted) {
        int[] nearest = new int[NEAR];
        Arrays.fill(nearest, NONE);
        long[] distances = new long[NEAR];
        Arrays.fill(distances, wanted);
        SortedNumbers held = draft.held(broker);
        for (int i = 0; i < held.size(); i++) {
            long distance = Math.abs(draft.partition(held.get(i)).meanLoad() - wanted);
            int position = NEAR;
            while (position > 0 && distance < distances[position - 1])
                position--;
            if (position == NEAR)
                continue;
            System.arraycopy(nearest, position, nearest, position + 1, NEAR - 1 - position);
            System.arraycopy(distances, position, distances, position + 1, NEAR - 1 - position);
            nearest[position] = held.get(i);
            distances[position] = distance;
        }
        return nearest;
    }

    private int firstOfSize(SortedNumbers held, double size) {
        int low = 0;
        int high = held.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (draft.partition(held.get(middle)).bytes() < size)
                low = middle + 1;
            else
                high = middle;
        }
        return low;
    }

    /** Notes a step if it is possible and better than the best; returns 1 if it is possible. */
    private int examine(int giver, int taker, int partition, int other) {
        if (!draft.canMove(partition, giver, taker)
                || (other != NONE && !draft.canMove(other, taker, giver)))
            return 0;
        BalancePartition given = draft.partition(partition);
        long size = given.bytes();
        long ofPartition = given.meanLoad();
        if (other != NONE) {
            size -= draft.partition(other).bytes();
            ofPartition -= draft.partition(other).meanLoad();
        }
        double found = replicas.gain(giver, taker, other == NONE ? 1 : 0) + bytes.gain(giver, taker, size)
                + load.gain(giver, taker, ofPartition);
        hasStep |= found > LEAST_GAIN;
        if (found > gain) {
            gain = found;
            from = giver;
            to = taker;
            moved = partition;
            exchanged = other;
        }
        return 1;
    }

    private void apply(MoveReason reason) {
        move(moved, from, to, reason);
        if (exchanged != NONE)
            move(exchanged, to, from, reason.inExchange());
    }

    private void move(int partition, int giver, int taker, MoveReason reason) {
        if (isUnconfined(partition)) {
            unconfined[giver].remove(partition);
            unconfined[taker].add(partition);
        }
        draft.move(partition, giver, taker, reason);
        replicas.move(giver, taker, 1);
        bytes.move(giver, taker, draft.partition(partition).bytes());
        load.move(giver, taker, draft.partition(partition).meanLoad());
    }
}

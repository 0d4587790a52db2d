package io.tidemark.common.balance;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Changes the order of replicas until the brokers are the preferred leaders of evenly many partitions, which copies
 * nothing. Where a broker has no partition in common with one that leads too few, leadership moves along a chain of
 * brokers, so the counts become even whenever any order of the replicas makes them so.
 */
final class EvenLeaders {
    private static final int NONE = -1;

    private final BalanceDraft draft;
    private final BrokerTable brokers;
    private final Evenness leaders;

    /** The movable partitions that each broker leads. */
    private final SortedNumbers[] led;

    /** For each two brokers, how many of these partitions the first one leads and the second one holds. */
    private final int[][] shared;

    /** For each broker that a search has reached, the one before it. */
    private final int[] previous;

    EvenLeaders(BalanceDraft draft) {
        this.draft = draft;
        brokers = draft.brokers();
        leaders = new Evenness(brokers, Evenness.TOLERANCE, Math.nextDown(1.0));
        led = new SortedNumbers[brokers.size()];
        Arrays.setAll(led, _ -> new SortedNumbers());
        previous = new int[brokers.size()];
        shared = new int[brokers.size()][brokers.size()];
        for (int each = 0; each < draft.size(); each++) {
            int leader = draft.replicas(each)[0];
            leaders.add(leader, 1);
            if (draft.partition(each).isMovable()) {
                led[leader].add(each);
                share(each, leader, 1);
            }
        }
    }

    private void share(int partition, int leader, int change) {
        for (int holder : draft.replicas(partition))
            shared[leader][holder] += change;
    }

    void run() {
        if (!leaders.isUneven())
            return;
        long most = (long) Math.floor(leaders.mean() + leaders.bound());
        long fewest = (long) Math.ceil(leaders.mean() - leaders.bound());
        for (int each = 0; each < brokers.size(); each++) {
            if (brokers.isActive(each))
                relieve(each, most);
        }
        for (int each = 0; each < brokers.size(); each++) {
            if (brokers.isActive(each))
                support(each, fewest);
        }
    }

    /** Takes partitions from a broker while it leads too many. */
    private void relieve(int broker, long most) {
        boolean isPossible = true;
        while (isPossible && leaders.value(broker) > most) {
            int found = search(broker, most);
            isPossible = found != NONE;
            if (isPossible)
                follow(broker, found, reason(broker));
        }
    }

    /** Gives partitions to a broker while it leads too few. */
    private void support(int broker, long fewest) {
        boolean isPossible = true;
        while (isPossible && leaders.value(broker) < fewest) {
            int found = supporter(broker, fewest);
            isPossible = found != NONE;
            if (isPossible)
                follow(found, broker, reason(broker));
        }
    }

    /** Finds the broker that leads the most and from which leadership can move to another one. */
    private int supporter(int broker, long fewest) {
        Integer[] byCount = new Integer[brokers.size()];
        Arrays.setAll(byCount, each -> each);
        Arrays.sort(byCount, (a, b) -> Long.compare(leaders.value(b), leaders.value(a)));
        for (int each : byCount) {
            if (brokers.isActive(each) && leaders.value(each) > fewest && reaches(each, broker))
                return each;
        }
        return NONE;
    }

    private MoveReason reason(int broker) {
        return new MoveReason(BalanceGoal.LEADERS, brokers.id(broker), leaders.percent(broker), false);
    }

    /** Finds the nearest broker that may lead one more partition; of the direct neighbours the one with the fewest. */
    private int search(int start, long most) {
        int best = NONE;
        Deque<Integer> reached = begin(start);
        while (!reached.isEmpty() && best == NONE) {
            int from = reached.remove();
            for (int to = 0; to < previous.length; to++) {
                if (!connect(from, to))
                    continue;
                reached.add(to);
                if (leaders.value(to) < (best == NONE ? most : leaders.value(best)))
                    best = to;
            }
        }
        return best;
    }

    private boolean reaches(int start, int target) {
        Deque<Integer> reached = begin(start);
        while (!reached.isEmpty()) {
            int from = reached.remove();
            if (connect(from, target))
                return true;
            for (int to = 0; to < previous.length; to++) {
                if (connect(from, to))
                    reached.add(to);
            }
        }
        return false;
    }

    private Deque<Integer> begin(int start) {
        Arrays.fill(previous, NONE);
        previous[start] = start;
        Deque<Integer> reached = new ArrayDeque<>();
        reached.add(start);
        return reached;
    }

    private boolean connect(int from, int to) {
        if (previous[to] != NONE || shared[from][to] == 0 || !brokers.isActive(to))
            return false;
        previous[to] = from;
        return true;
    }

    /** Moves leadership along the chain that a search has found, from its end to its start. */
    private void follow(int start, int end, MoveReason reason) {
        for (int to = end; to != start; to = previous[to]) {
            int from = previous[to];
            int partition = smallestShared(from, to);
            led[from].remove(partition);
            share(partition, from, -1);
            led[to].add(partition);
            share(partition, to, 1);
            draft.lead(partition, to, reason);
        }
        leaders.move(start, end, 1);
    }

    private int smallestShared(int leader, int holder) {
        int position = 0;
        while (!draft.isOn(led[leader].get(position), holder))
            position++;
        return led[leader].get(position);
    }
}

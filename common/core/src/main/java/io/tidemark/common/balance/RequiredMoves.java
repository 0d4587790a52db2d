package io.tidemark.common.balance;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Moves replicas away from drained brokers, then spreads those over racks that share one without need. */
final class RequiredMoves {
    private static final int NONE = -1;

    private final BalanceDraft draft;
    private final BrokerTable brokers;
    private final Evenness replicas;
    private final Evenness bytes;
    private final List<String> obstacles = new ArrayList<>();

    RequiredMoves(BalanceDraft draft) {
        this.draft = draft;
        this.brokers = draft.brokers();
        this.replicas = new Evenness(brokers, 0, 0);
        this.bytes = new Evenness(brokers, 0, 0);
        for (int partition = 0; partition < draft.size(); partition++) {
            for (int broker : draft.replicas(partition)) {
                replicas.add(broker, 1);
                bytes.add(broker, draft.partition(partition).bytes());
            }
        }
    }

    /** Makes the moves, those of the largest partitions first, and returns a sentence for each that is impossible. */
    List<String> run() {
        for (int partition = draft.size() - 1; partition >= 0; partition--) {
            for (int from : draft.replicas(partition).clone()) {
                if (brokers.isDrained(from))
                    leave(partition, from);
            }
        }
        for (int partition = draft.size() - 1; partition >= 0; partition--) {
            if (draft.partition(partition).isMovable())
                spread(partition);
        }
        return obstacles;
    }

    private void leave(int partition, int from) {
        int to = draft.partition(partition).isMovable() ? receiver(partition, from) : NONE;
        if (to != NONE)
            move(partition, from, to, BalanceGoal.DRAIN);
        else
            obstacles.add(obstacle(partition, from));
    }

    private String obstacle(int partition, int from) {
        BalancePartition described = draft.partition(partition);
        boolean hasOthers = IntStream.range(0, brokers.size())
                .anyMatch(each -> brokers.isActive(each) && !draft.isOn(partition, each));
        String why;
        if (!described.isMovable())
            why = "it may not be moved now";
        else if (hasOthers)
            why = "no other broker has room for its " + described.bytes() + " bytes";
        else
            why = "it has " + described.replicas().size()
                    + " replicas, and too few brokers are left for them";
        return described.topic() + "-" + described.number() + " stays on broker " + brokers.id(from) + ": "
                + why;
    }

    private void spread(int partition) {
        for (int from : draft.replicas(partition).clone()) {
            if (!brokers.isActive(from) || draft.rackExcess(partition, from) <= 0)
                continue;
            int to = receiver(partition, from);
            if (to != NONE && draft.rackExcess(partition, to) < 0)
                move(partition, from, to, BalanceGoal.RACKS);
        }
    }

    /** The broker with the smallest share, in a rack that may have another replica if there is one. */
    private int receiver(int partition, int from) {
        int found = NONE;
        for (int to = 0; to < brokers.size(); to++) {
            if (draft.hasRoom(partition, to) && (found == NONE || compare(partition, from, to, found) < 0))
                found = to;
        }
        return found;
    }

    private int compare(int partition, int from, int a, int b) {
        int order = Integer.compare(crowding(partition, from, a), crowding(partition, from, b));
        return order != 0 ? order : Double.compare(share(a), share(b));
    }

    /** How many replicas too many the rack of a broker would have with one more. */
    private int crowding(int partition, int from, int to) {
        int gained = brokers.rack(from) == brokers.rack(to) ? 0 : 1;
        return Math.max(0, draft.rackExcess(partition, to) + gained);
    }

    private double share(int broker) {
        return replicas.value(broker) / Math.max(1, replicas.mean())
                + bytes.value(broker) / Math.max(1, bytes.mean());
    }

    private void move(int partition, int from, int to, BalanceGoal goal) {
        draft.move(partition, from, to, MoveReason.of(goal, brokers.id(from)));
        replicas.add(from, -1);
        replicas.add(to, 1);
        bytes.add(from, -draft.partition(partition).bytes());
        bytes.add(to, draft.partition(partition).bytes());
    }
}

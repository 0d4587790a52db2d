package io.tidemark.common.balance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Makes the changes that a plan cannot do without: of the replication factor, away from drained brokers, and out of
 * racks that replicas share without need. It takes the largest partitions first, so that the moved bytes are even too.
 */
final class RequiredMoves {
    private static final int NONE = -1;

    private final BalanceDraft draft;
    private final BrokerTable brokers;
    private final Shares shares;
    private final List<String> obstacles = new ArrayList<>();

    /** @param shares are empty; they count the replicas of the draft from now on */
    RequiredMoves(BalanceDraft draft, Shares shares) {
        this.draft = draft;
        this.brokers = draft.brokers();
        this.shares = shares;
        for (int partition = 0; partition < draft.size(); partition++) {
            for (int broker : draft.replicas(partition)) shares.add(partition, broker, 1);
        }
    }

    /** Changes the factor and drains brokers; returns a sentence for each replica that cannot leave a drained broker. */
    List<String> run(OptionalInt newFactor, OptionalInt replacementId) {
        int replacement = replacementId.isPresent() ? brokers.numberOf(replacementId.getAsInt()) : NONE;
        for (int partition = draft.size() - 1; partition >= 0; partition--) {
            int current = draft.replicas(partition).length;
            int factor = draft.partition(partition).isMovable() ? newFactor.orElse(current) : current;
            for (int i = factor; i < current; i++) shrink(partition);
            for (int from : draft.replicas(partition).clone()) {
                if (brokers.isDrained(from))
                    leave(partition, from, replacement);
            }
            if (!grow(partition, factor))
                throw new IllegalArgumentException(
                        "No broker can hold another replica of " + draft.partition(partition));
        }
        return obstacles;
    }

    /** Removes a replica: from a drained broker, else from one that is down, in a shared rack, or with the largest share. */
    private void shrink(int partition) {
        Comparator<Integer> dispensable = Comparator.comparing(brokers::isDrained)
                .thenComparing(each -> !brokers.isActive(each))
                .thenComparingInt(each -> draft.neighbours(partition, each, each))
                .thenComparing((a, b) -> shares.compare(partition, a, b));
        int from = Arrays.stream(draft.replicas(partition)).boxed()
                .reduce((a, b) -> dispensable.compare(a, b) > 0 ? a : b).orElseThrow();
        draft.remove(partition, from);
        shares.add(partition, from, -1);
    }

    /** Adds replicas to the movable partitions of some topics, as far as brokers have room. */
    void raise(ToIntFunction<BalancePartition> factors) {
        for (int partition = draft.size() - 1; partition >= 0; partition--) {
            if (draft.partition(partition).isMovable())
                grow(partition, factors.applyAsInt(draft.partition(partition)));
        }
    }

    /** Adds replicas up to a factor; returns false if no broker can hold the next one. */
    private boolean grow(int partition, int factor) {
        while (draft.replicas(partition).length < factor) {
            int to = receiver(partition, NONE);
            if (to == NONE)
                return false;
            draft.add(partition, to);
            shares.add(partition, to, 1);
        }
        return true;
    }

    private void leave(int partition, int from, int replacement) {
        int to = NONE;
        if (draft.partition(partition).isMovable())
            to = replacement != NONE && draft.hasRoom(partition, replacement) ? replacement
                    : receiver(partition, from);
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

    void spreadOverRacks() {
        for (int partition = draft.size() - 1; partition >= 0; partition--) {
            if (draft.partition(partition).isMovable())
                spread(partition);
        }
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

    private int receiver(int partition, int from) {
        return draft.receiver(partition, from, shares, _ -> true);
    }

    private void move(int partition, int from, int to, BalanceGoal goal) {
        draft.move(partition, from, to, MoveReason.of(goal, brokers.id(from)));
        shares.move(partition, from, to);
    }
}

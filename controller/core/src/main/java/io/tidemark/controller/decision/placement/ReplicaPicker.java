package io.tidemark.controller.decision.placement;

import io.tidemark.common.port.Randomness;

/**
 * Selects the replicas of one partition after the other, until the brokers' quotas are used up. The broker with the
 * largest remaining quota is selected first, a random one of several equals; so no broker has more left than there are
 * partitions to come, and the last partition uses up all. That holds for racks, too: every partition has the same
 * number of replicas in a rack, except that a remainder of less than one for each partition is left; the racks with the
 * largest remainders are selected first.
 */
final class ReplicaPicker {
    private static final int SELECTED = -1;

    private final BrokerOrder order;
    private final Randomness randomness;
    private final int replicationFactor;
    private final int[] left;

    /** By rack, the number of replicas that every partition has there. */
    private final int[] inEveryPartition;

    /** By rack, the number of partitions that have one more there. */
    private final int[] remainder;

    /** The number of replicas of each partition that come from the racks' remainders. */
    private final int fromRemainders;

    /** @param quotas the quota of each broker, by its index; used up by the selection */
    ReplicaPicker(BrokerOrder order, int partitions, int replicationFactor, int[] quotas,
            Randomness randomness) {
        this.order = order;
        this.randomness = randomness;
        this.replicationFactor = replicationFactor;
        left = quotas;
        inEveryPartition = new int[order.rackCount()];
        remainder = new int[order.rackCount()];
        int inAll = 0;
        for (int rack = 0; rack < inEveryPartition.length; rack++) {
            long sum = 0;
            for (int broker : order.rack(rack))
                sum += quotas[broker];
            inEveryPartition[rack] = (int) (sum / partitions);
            remainder[rack] = (int) (sum % partitions);
            inAll += inEveryPartition[rack];
        }
        fromRemainders = replicationFactor - inAll;
    }

    /** Returns the replicas of the next partition, by the brokers' indexes, in random order. */
    int[] next() {
        int[] selected = new int[replicationFactor];
        int count = 0;
        boolean[] oneMore = racksWithOneMore();
        for (int rack = 0; rack < inEveryPartition.length; rack++) {
            int here = inEveryPartition[rack] + (oneMore[rack] ? 1 : 0);
            count += selectFrom(order.rack(rack), here, selected, count);
        }
        shuffle(selected);
        return selected;
    }

    private boolean[] racksWithOneMore() {
        boolean[] oneMore = new boolean[remainder.length];
        for (int i = 0; i < fromRemainders; i++) {
            int most = 0;
            int equals = 0;
            for (int rack = 0; rack < remainder.length; rack++) {
                int has = oneMore[rack] ? SELECTED : remainder[rack];
                equals = has > most ? 1 : has == most ? equals + 1 : equals;
                most = Math.max(most, has);
            }
            int index = randomness.nextInt(equals);
            for (int rack = 0; index >= 0; rack++) {
                if (!oneMore[rack] && remainder[rack] == most && index-- == 0)
                    oneMore[rack] = true;
            }
        }
        for (int rack = 0; rack < remainder.length; rack++)
            remainder[rack] -= oneMore[rack] ? 1 : 0;
        return oneMore;
    }

    /** Selects that many brokers of a rack; returns their number. */
    private int selectFrom(int[] brokers, int howMany, int[] selected, int at) {
        int[] before = new int[howMany];
        for (int i = 0; i < howMany; i++) {
            int broker = mostLeft(brokers);
            selected[at + i] = broker;
            before[i] = left[broker];
            left[broker] = SELECTED;
        }
        for (int i = 0; i < howMany; i++)
            left[selected[at + i]] = before[i] - 1;
        return howMany;
    }

    private int mostLeft(int[] brokers) {
        int most = 1;
        int equals = 0;
        for (int broker : brokers) {
            equals = left[broker] > most ? 1 : left[broker] == most ? equals + 1 : equals;
            most = Math.max(most, left[broker]);
        }
        int index = randomness.nextInt(equals);
        for (int broker : brokers) {
            if (left[broker] == most && index-- == 0)
                return broker;
        }
        throw new IllegalStateException("the quotas of a rack ended before its partitions");
    }

    private void shuffle(int[] selected) {
        for (int i = selected.length - 1; i > 0; i--) {
            int other = randomness.nextInt(i + 1);
            int kept = selected[i];
            selected[i] = selected[other];
            selected[other] = kept;
        }
    }
}

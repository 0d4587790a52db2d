package io.tidemark.common.balance;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * How many replicas, or preferred leaders, each broker has: of each topic, and in total. They are even when no active
 * broker has two more of a topic than another, and, as far as that leaves a choice, two more in total.
 */
final class TopicShares implements Shares {
    private final BalanceDraft draft;

    /** The number of each partition's topic. */
    private final int[] topics;

    private final int[][] ofTopic;
    private final int[] total;
    private final long[] bytes;

    /** What all active brokers have together of each topic, and in total. */
    private final long[] topicSum;
    private long totalSum;

    TopicShares(BalanceDraft draft) {
        this.draft = draft;
        Map<String, Integer> numbers = new HashMap<>();
        topics = new int[draft.size()];
        Arrays.setAll(topics,
                each -> numbers.computeIfAbsent(draft.partition(each).topic(), _ -> numbers.size()));
        total = new int[draft.brokers().size()];
        bytes = new long[total.length];
        ofTopic = new int[numbers.size()][total.length];
        topicSum = new long[numbers.size()];
    }

    @Override
    public void add(int partition, int broker, int difference) {
        ofTopic[topics[partition]][broker] += difference;
        total[broker] += difference;
        bytes[broker] += difference * draft.partition(partition).bytes();
        if (draft.brokers().isActive(broker)) {
            topicSum[topics[partition]] += difference;
            totalSum += difference;
        }
    }

    /** Whether a move makes the topic's shares more even, or leaves them so and makes the totals more even. */
    boolean isImprovedBy(int partition, int from, int to) {
        int difference = difference(partition, from, to);
        return difference >= 2 || (difference == 1 && total[from] - total[to] >= 2);
    }

    /** Whether the topic's shares need such a move: the one has more than its share, or the other less. */
    boolean isNeededForTopic(int partition, int from, int to) {
        int topic = topics[partition];
        return isNeeded(ofTopic[topic][from], ofTopic[topic][to], topicSum[topic]);
    }

    /** Whether the totals need such a move, and it keeps the topic's shares even. */
    boolean isNeededForTotal(int partition, int from, int to) {
        return difference(partition, from, to) == 1 && isNeeded(total[from], total[to], totalSum);
    }

    private boolean isNeeded(int from, int to, long sum) {
        long low = sum / draft.brokers().active();
        long high = Math.ceilDiv(sum, draft.brokers().active());
        return (from > high && to < high) || (from > low && to < low);
    }

    private int difference(int partition, int a, int b) {
        return ofTopic[topics[partition]][a] - ofTopic[topics[partition]][b];
    }

    /** Compares the shares of the topic first, then the totals, then the bytes. */
    @Override
    public int compare(int partition, int a, int b) {
        int order = difference(partition, a, b);
        if (order == 0)
            order = Integer.compare(total[a], total[b]);
        return order != 0 ? order : Long.compare(bytes[a], bytes[b]);
    }
}

package io.tidemark.cli.layout;

/**
 * How many replicas, or preferred leaders, each broker has: of each topic, and in total. They are even when no receiver
 * has two more of a topic than another, and, as far as that leaves a choice, two more in total. Brokers and topics are
 * numbered from 0.
 */
final class EvenShares {
    private final boolean[] isReceiver;
    private final int receivers;
    private final int[][] ofTopic;
    private final int[] total;

    /** What all receivers have together of each topic, and in total. */
    private final long[] topicSum;
    private long totalSum;

    EvenShares(int topics, boolean[] isReceiver) {
        this.isReceiver = isReceiver.clone();
        this.receivers = count(isReceiver);
        this.ofTopic = new int[topics][isReceiver.length];
        this.total = new int[isReceiver.length];
        this.topicSum = new long[topics];
    }

    private static int count(boolean[] flags) {
        int count = 0;
        for (boolean flag : flags)
            count += flag ? 1 : 0;
        return count;
    }

    void add(int topic, int broker) {
        change(topic, broker, 1);
    }

    void remove(int topic, int broker) {
        change(topic, broker, -1);
    }

    void move(int topic, int from, int to) {
        remove(topic, from);
        add(topic, to);
    }

    private void change(int topic, int broker, int difference) {
        ofTopic[topic][broker] += difference;
        total[broker] += difference;
        if (isReceiver[broker]) {
            topicSum[topic] += difference;
            totalSum += difference;
        }
    }

    /** Whether a move makes the topic's shares more even, or leaves them so and makes the totals more even. */
    boolean isImprovedBy(int topic, int from, int to) {
        int difference = ofTopic[topic][from] - ofTopic[topic][to];
        return difference >= 2 || (difference == 1 && total[from] - total[to] >= 2);
    }

    /** Whether the topic's shares need such a move: the one has more than its share, or the other less. */
    boolean isNeededForTopic(int topic, int from, int to) {
        return isNeeded(ofTopic[topic][from], ofTopic[topic][to], topicSum[topic]);
    }

    /** Whether the totals need such a move, and it keeps the topic's shares even. */
    boolean isNeededForTotal(int topic, int from, int to) {
        return ofTopic[topic][from] - ofTopic[topic][to] == 1 && isNeeded(total[from], total[to], totalSum);
    }

    private boolean isNeeded(int from, int to, long sum) {
        long low = sum / receivers;
        long high = sum % receivers == 0 ? low : low + 1;
        return (from > high && to < high) || (from > low && to < low);
    }

    /** Compares brokers by their shares: of the topic first, then in total. */
    int compare(int topic, int a, int b) {
        int order = Integer.compare(ofTopic[topic][a], ofTopic[topic][b]);
        return order != 0 ? order : Integer.compare(total[a], total[b]);
    }
}

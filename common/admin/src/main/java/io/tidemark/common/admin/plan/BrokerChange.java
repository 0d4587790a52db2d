package io.tidemark.common.admin.plan;

/**
 * What a plan changes on one broker; a line of {@code reassign plan --json}.
 *
 * @param replicas how many replicas it has before
 * @param gained how many it gets
 * @param lost how many it loses
 * @param bytesIn how many bytes are copied to it
 * @param bytesOut how many bytes it can delete
 * @param leaders of how many partitions it is the preferred leader before
 * @param newLeaders the same afterwards
 */
public record BrokerChange(int broker, int replicas, int gained, int lost, long bytesIn, long bytesOut,
        int leaders, int newLeaders) {
    /** How many replicas it has afterwards. */
    public int newReplicas() {
        return replicas + gained - lost;
    }

    /** The same broker with one more partition: its replicas before and after, and its size. */
    BrokerChange with(boolean isBefore, boolean isAfter, long bytes) {
        boolean isGained = isAfter && !isBefore;
        boolean isLost = isBefore && !isAfter;
        return new BrokerChange(broker, replicas + (isBefore ? 1 : 0), gained + (isGained ? 1 : 0),
                lost + (isLost ? 1 : 0), bytesIn + (isGained ? bytes : 0), bytesOut + (isLost ? bytes : 0),
                leaders, newLeaders);
    }

    /** The same broker as the preferred leader of more partitions. */
    BrokerChange withLeaders(int before, int after) {
        return new BrokerChange(broker, replicas, gained, lost, bytesIn, bytesOut, leaders + before,
                newLeaders + after);
    }
}

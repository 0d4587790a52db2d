package io.tidemark.common.id;

/**
 * Divides the leader epochs of a partition among the clusters that write to it, one after the other. A topic begins in
 * era 0, and its mirror in a later era than any batch that it copies. So two clusters never write in the same epoch,
 * and a batch's epoch tells which cluster has issued its producer id.
 */
public final class Era {
    /** An era has about a million epochs. */
    private static final int EPOCH_BITS = 20;

    /** The last era that a mirror may begin; one more remains for its elections. */
    public static final int MAX = (Integer.MAX_VALUE >> EPOCH_BITS) - 1;

    private static final int PRODUCER_ID_BITS = 40;

    private Era() {}

    /** Returns the era of a leader epoch; 0 for a batch without one. */
    public static int of(int leaderEpoch) {
        return Math.max(0, leaderEpoch) >> EPOCH_BITS;
    }

    public static int firstEpoch(int era) {
        return era << EPOCH_BITS;
    }

    /** Returns the era in which a producer id is issued. */
    public static int ofProducerId(long producerId) {
        return (int) (producerId >> PRODUCER_ID_BITS);
    }

    /** Returns the least producer id that a cluster issues once one of its topics is in an era. */
    public static long firstProducerId(int era) {
        return (long) era << PRODUCER_ID_BITS;
    }
}

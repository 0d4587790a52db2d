package io.tidemark.replication.record;

/**
 * Checks the fields of a batch that its checksum does not cover: base offset and leader epoch, which a leader sets.
 * Offsets ascend, with gaps where a log was compacted; epochs never decrease. Where two batches overlap, the damaged
 * one is the one that does not directly follow its predecessor; where an epoch decreases, it is the batch that had
 * raised the epoch just before.
 */
public final class BatchOrder {
    private static final int NONE = -1;

    private final long endOffset;
    private final int firstEpoch;
    private final int latestEpoch;
    private long next;
    private int epoch;
    private boolean isFirst = true;
    private int gapBefore = NONE;
    private int raiseBefore = NONE;
    private int epochBeforeRaise = -1;

    /**
     * Creates a check for the batches from {@code startOffset} or later up to {@code endOffset}, exclusive.
     *
     * @param epochBefore the leader epoch before the first batch, -1 if unknown
     * @param firstEpoch the expected leader epoch of the first batch, -1 if unknown
     */
    public BatchOrder(long startOffset, long endOffset, int epochBefore, int firstEpoch, int latestEpoch) {
        this.epoch = epochBefore;
        this.firstEpoch = firstEpoch;
        this.next = startOffset;
        this.endOffset = endOffset;
        this.latestEpoch = latestEpoch;
    }

    /** Returns the position of the batch that is out of order (this one or the one before), or -1 if there is none. */
    public int check(RecordBatch batch, int position) {
        long base = batch.baseOffset();
        if (base < next)
            return gapBefore >= 0 ? gapBefore : position;
        if (batch.nextOffset() > endOffset || batch.leaderEpoch() > latestEpoch
                || batch.hasInvalidLeaderEpoch())
            return position;
        if (batch.leaderEpoch() >= 0 && batch.leaderEpoch() < epoch) {
            return raiseBefore >= 0 && batch.leaderEpoch() >= epochBeforeRaise ? raiseBefore : position;
        }
        gapBefore = (!isFirst || position == 0) && base > next ? position : NONE;
        int expected = isFirst ? firstEpoch : epoch;
        isFirst = false;
        next = batch.nextOffset();
        raiseBefore = batch.leaderEpoch() > expected ? position : NONE;
        epochBeforeRaise = epoch;
        epoch = Math.max(epoch, batch.leaderEpoch());
        return NONE;
    }
}

package io.tidemark.replication.producer;

import io.tidemark.replication.record.RecordBatch;
import java.util.Arrays;

/**
 * The state of one producer in a log (KIP-98): its epoch, its last batches, and its open transaction. Takes 40 bytes
 * for a producer's first batch and 136 from the second on, in addition to the object itself. Owned by the partition's
 * shard.
 */
public final class ProducerState {
    /** The number of batches that are checked for duplicates: a producer's maximal number of requests in flight. */
    public static final int RETAINED_BATCHES = 5;

    public static final short NO_EPOCH = -1;
    public static final int NO_COORDINATOR_EPOCH = -1;
    public static final long NO_OFFSET = -1;

    /** Longs per batch: its last offset, its greatest timestamp, and two ints: last sequence, offset delta. */
    private static final int LONGS_PER_BATCH = 3;

    private static final long[] NO_BATCHES = {};

    /** The limit of {@link #passed}: sequence numbers wrap around, so some of them must count as not yet used. */
    private static final int MOST_PASSED = 1 << 30;

    private final long producerId;
    private short producerEpoch = NO_EPOCH;
    private byte batchCount;

    /**
     * The number of consecutive sequence numbers up to the last one that are in the log; at most {@link #MOST_PASSED}.
     */
    private int passed;

    private int coordinatorEpoch = NO_COORDINATOR_EPOCH;
    private long lastTimestampMs = RecordBatch.NO_TIMESTAMP;
    private long lastUsedMs = RecordBatch.NO_TIMESTAMP;
    private long transactionFirstOffset = NO_OFFSET;
    private long[] batches = NO_BATCHES;

    ProducerState(long producerId) {
        this.producerId = producerId;
    }

    public long producerId() {
        return producerId;
    }

    /** The producer's epoch; {@link #NO_EPOCH} if unknown, in which case any sequence number may follow. */
    public short producerEpoch() {
        return producerEpoch;
    }

    /** The coordinator epoch of the last marker; {@link #NO_COORDINATOR_EPOCH} before the first one. */
    public int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    /** The greatest timestamp of the last batch, or the last marker's timestamp. */
    public long lastTimestampMs() {
        return lastTimestampMs;
    }

    /**
     * The time of the producer's last write, for its expiration: by this broker's clock if it has appended the batch
     * itself, otherwise the last timestamp; {@link RecordBatch#NO_TIMESTAMP} if unknown.
     */
    long lastUsedMs() {
        return lastUsedMs;
    }

    void setLastUsedMs(long timeMs) {
        lastUsedMs = timeMs;
    }

    /** The first offset of the open transaction; {@link #NO_OFFSET} if there is none. */
    public long transactionFirstOffset() {
        return transactionFirstOffset;
    }

    public boolean hasOpenTransaction() {
        return transactionFirstOffset != NO_OFFSET;
    }

    /** The number of retained batches, all of the current epoch. */
    public int batchCount() {
        return batchCount;
    }

    /** The last offset of a batch; 0 is the oldest retained one. */
    public long batchLastOffset(int index) {
        return batches[index * LONGS_PER_BATCH];
    }

    /** The last offset of a batch minus its first. */
    public int batchOffsetDelta(int index) {
        return (int) batches[index * LONGS_PER_BATCH + 2];
    }

    public long batchTimestampMs(int index) {
        return batches[index * LONGS_PER_BATCH + 1];
    }

    public int batchLastSequence(int index) {
        return (int) (batches[index * LONGS_PER_BATCH + 2] >> 32);
    }

    /** The last sequence number; {@link RecordBatch#NO_SEQUENCE} if no batch is retained. */
    public int lastSequence() {
        return batchCount == 0 ? RecordBatch.NO_SEQUENCE : batchLastSequence(batchCount - 1);
    }

    /** The last offset of the last batch; {@link #NO_OFFSET} if no batch is retained. */
    public long lastOffset() {
        return batchCount == 0 ? NO_OFFSET : batchLastOffset(batchCount - 1);
    }

    /** Returns the index of the retained batch with these sequence numbers; -1 if there is none. */
    int findBatch(int lastSequence, int offsetDelta) {
        for (int i = 0; i < batchCount; i++)
            if (batchLastSequence(i) == lastSequence && batchOffsetDelta(i) == offsetDelta)
            return i;
        return -1;
    }

    /**
     * Whether a batch of the current epoch is in the log, but too old to be retained. A producer retries such a batch
     * if the previous leader has responded late or not at all: meanwhile it has written more batches to the new leader
     * than it may have in flight at one broker.
     */
    boolean isOldDuplicate(int lastSequence, int offsetDelta) {
        if (batchCount == 0)
            return false;
        long after = sequencesSince(lastSequence);
        long remembered = sequencesSince(batchLastSequence(0)) + batchOffsetDelta(0) + 1;
        return after >= remembered && after + offsetDelta < passed;
    }

    /**
     * The number of consecutive sequence numbers in the log before the retained batches; not more than there are offsets
     * before them.
     */
    int forgottenSequences() {
        if (batchCount < RETAINED_BATCHES)
            return 0;
        long retained = sequencesSince(batchLastSequence(0)) + batchOffsetDelta(0) + 1;
        return (int) Math.clamp(passed - retained, 0, batchLastOffset(0) - batchOffsetDelta(0));
    }

    private long sequencesSince(int sequence) {
        return (long) lastSequence() - sequence & Integer.MAX_VALUE;
    }

    void addBatch(short epoch, int lastSequence, long lastOffset, int offsetDelta, long timestampMs) {
        setEpoch(epoch);
        boolean follows = batchCount > 0
                && RecordBatch.sequenceAfter(lastSequence(), 1 + offsetDelta) == lastSequence;
        passed = (int) Math.min(MOST_PASSED, (follows ? passed : 0) + 1L + offsetDelta);
        if (batchCount == RETAINED_BATCHES) {
            System.arraycopy(batches, LONGS_PER_BATCH, batches, 0, batches.length - LONGS_PER_BATCH);
            batchCount--;
        } else if (batchCount * LONGS_PER_BATCH == batches.length) {
            int capacity = batchCount == 0 ? 1 : RETAINED_BATCHES;
            batches = Arrays.copyOf(batches, capacity * LONGS_PER_BATCH);
        }
        int at = batchCount * LONGS_PER_BATCH;
        batches[at] = lastOffset;
        batches[at + 1] = timestampMs;
        batches[at + 2] = ((long) lastSequence << 32) | (offsetDelta & 0xffff_ffffL);
        batchCount++;
        lastTimestampMs = timestampMs;
        lastUsedMs = timestampMs;
    }

    void beginTransaction(long firstOffset) {
        transactionFirstOffset = firstOffset;
    }

    /** Applies a marker: ends the transaction; a new epoch drops the batches of the old one. */
    void endTransaction(short epoch, int coordinatorEpoch, long timestampMs) {
        setEpoch(epoch);
        set(coordinatorEpoch, timestampMs, NO_OFFSET);
    }

    /** Sets the fields of a snapshot entry that do not belong to a batch. */
    void set(int coordinatorEpoch, long lastTimestampMs, long transactionFirstOffset) {
        this.coordinatorEpoch = coordinatorEpoch;
        this.lastTimestampMs = lastTimestampMs;
        this.lastUsedMs = lastTimestampMs;
        this.transactionFirstOffset = transactionFirstOffset;
    }

    void setEpoch(short epoch) {
        if (epoch != producerEpoch)
            batchCount = 0;
        producerEpoch = epoch;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("producer ").append(producerId).append(" epoch ")
                .append(producerEpoch).append(" coordinator epoch ").append(coordinatorEpoch)
                .append(" last timestamp ").append(lastTimestampMs).append(" transaction from ")
                .append(transactionFirstOffset);
        for (int i = 0; i < batchCount; i++)
            text.append(" [sequence to ").append(batchLastSequence(i)).append(" at ")
                    .append(batchLastOffset(i) - batchOffsetDelta(i)).append("..").append(batchLastOffset(i))
                    .append(" time ").append(batchTimestampMs(i)).append(']');
        return text.toString();
    }
}

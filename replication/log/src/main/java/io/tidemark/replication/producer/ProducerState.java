package io.tidemark.replication.producer;

import io.tidemark.replication.record.RecordBatch;

/**
 * The state of one producer in a log (KIP-98): its epoch, its last batches, and its open transaction. It is a view of
 * up to three rows of longs in {@link ProducerRows}, and valid only until the log's producers change.
 *
 * <pre>
 *   producer      0 producer id | 1 epoch (16 bits), history row (24), transaction row (24) | 2 last used | 3 batch
 *   history       0 passed (32 bits), number of batches (32) | 1 the four batches before the newest, oldest first
 *   transaction   0 first offset | 1 last timestamp | 2 coordinator epoch
 *
 *   a batch       0 last offset, -1 for none | 1 greatest timestamp | 2 last sequence (32 bits), offset delta (32)
 * </pre>
 *
 * <p>Without a transaction row, the last timestamp is that of the newest batch. Owned by the partition's shard.
 */
public final class ProducerState {
    /** The number of batches that are checked for duplicates: a producer's maximal number of requests in flight. */
    public static final int RETAINED_BATCHES = 5;

    public static final short NO_EPOCH = -1;
    public static final int NO_COORDINATOR_EPOCH = -1;
    public static final long NO_OFFSET = -1;

    private static final int LAST_OFFSET = 0;
    private static final int TIMESTAMP = 1;
    private static final int SEQUENCES = 2;
    private static final int BATCH_LONGS = 3;

    static final int ID = 0;
    private static final int EPOCH_AND_ROWS = 1;
    private static final int LAST_USED = 2;
    private static final int NEWEST_BATCH = 3;
    static final int PRODUCER_LONGS = NEWEST_BATCH + BATCH_LONGS;

    private static final int PASSED_AND_COUNT = 0;
    private static final int EARLIER_BATCHES = 1;
    static final int HISTORY_LONGS = EARLIER_BATCHES + (RETAINED_BATCHES - 1) * BATCH_LONGS;

    private static final int FIRST_OFFSET = 0;
    private static final int LAST_TIMESTAMP = 1;
    private static final int COORDINATOR_EPOCH = 2;
    static final int TRANSACTION_LONGS = 3;

    private static final int ROW_BITS = 24;
    private static final int EPOCH_SHIFT = 2 * ROW_BITS;
    private static final int NO_ROW = (1 << ROW_BITS) - 1;

    private static final long[] NO_PAGE = {};

    /** The limit of {@link #passed}: sequence numbers wrap around, so some of them must count as not yet used. */
    private static final int MOST_PASSED = 1 << 30;

    private final ProducerRows rows;
    private int row = NO_ROW;
    private long producerId;
    private long[] producer = NO_PAGE;
    private int producerAt;
    private int historyRow;
    private long[] history = NO_PAGE;
    private int historyAt;
    private int transactionRow;

    ProducerState(ProducerRows rows) {
        this.rows = rows;
    }

    // ---- rows

    boolean isOf(long producerId) {
        return row != NO_ROW && this.producerId == producerId;
    }

    ProducerState moveTo(int producerRow) {
        row = producerRow;
        producer = rows.producers().page(row);
        producerAt = rows.producers().start(row);
        producerId = producer[producerAt + ID];
        historyRow = (int) (producer[producerAt + EPOCH_AND_ROWS] >> ROW_BITS) & NO_ROW;
        transactionRow = (int) producer[producerAt + EPOCH_AND_ROWS] & NO_ROW;
        if (historyRow != NO_ROW) {
            history = rows.histories().page(historyRow);
            historyAt = rows.histories().start(historyRow);
        }
        return this;
    }

    /** Returns another view of this producer, which stays when this one moves. */
    ProducerState newView() {
        return new ProducerState(rows).moveTo(row);
    }

    /** Moves to a new producer without an epoch or a batch, and returns its row. */
    int moveToNew(long producerId) {
        row = rows.producers().add();
        if (row >= NO_ROW)
            throw new IllegalStateException("A partition has more than " + NO_ROW + " producers");
        producer = rows.producers().writablePage(row);
        producerAt = rows.producers().start(row);
        historyRow = NO_ROW;
        transactionRow = NO_ROW;
        this.producerId = producerId;
        write(ID, producerId);
        writeEpochAndRows(NO_EPOCH);
        write(LAST_USED, RecordBatch.NO_TIMESTAMP);
        write(NEWEST_BATCH + LAST_OFFSET, NO_OFFSET);
        write(NEWEST_BATCH + TIMESTAMP, RecordBatch.NO_TIMESTAMP);
        return row;
    }

    /** Adds this producer to other rows. */
    void copyTo(ProducerRows target) {
        int newHistoryRow = earlierCount() == 0 ? NO_ROW
                : target.histories().addFrom(rows.histories(), historyRow);
        int newTransactionRow = transactionRow == NO_ROW ? NO_ROW
                : target.transactions().addFrom(rows.transactions(), transactionRow);
        LongRows producers = target.producers();
        int newRow = producers.addFrom(rows.producers(), row);
        producers.writablePage(newRow)[producers.start(newRow) + EPOCH_AND_ROWS] = pack(producerEpoch(),
                newHistoryRow, newTransactionRow);
    }

    private static long pack(short epoch, int historyRow, int transactionRow) {
        return (long) epoch << EPOCH_SHIFT | (long) historyRow << ROW_BITS | transactionRow;
    }

    private static long pack(int high, int low) {
        return (long) high << Integer.SIZE | Integer.toUnsignedLong(low);
    }

    private void write(int field, long value) {
        if (rows.producers().isShared(row))
            producer = rows.producers().writablePage(row);
        producer[producerAt + field] = value;
    }

    private void writeEpochAndRows(short epoch) {
        write(EPOCH_AND_ROWS, pack(epoch, historyRow, transactionRow));
    }

    /** Makes {@link #history} writable; adds the row if the producer has none. */
    private void openHistory() {
        if (historyRow == NO_ROW) {
            historyRow = rows.histories().add();
            writeEpochAndRows(producerEpoch());
        } else if (!rows.histories().isShared(historyRow)) {
            return;
        }
        history = rows.histories().writablePage(historyRow);
        historyAt = rows.histories().start(historyRow);
    }

    private long readTransaction(int field, long withoutRow) {
        int at = transactionRow;
        return at == NO_ROW ? withoutRow
                : rows.transactions().page(at)[rows.transactions().start(at) + field];
    }

    private void writeTransaction(int field, long value) {
        if (transactionRow == NO_ROW)
            addTransactionRow();
        int at = transactionRow;
        rows.transactions().writablePage(at)[rows.transactions().start(at) + field] = value;
    }

    private void addTransactionRow() {
        long lastTimestampMs = lastTimestampMs();
        transactionRow = rows.transactions().add();
        writeEpochAndRows(producerEpoch());
        writeTransaction(FIRST_OFFSET, NO_OFFSET);
        writeTransaction(LAST_TIMESTAMP, lastTimestampMs);
        writeTransaction(COORDINATOR_EPOCH, NO_COORDINATOR_EPOCH);
    }

    // ---- reading

    public long producerId() {
        return producerId;
    }

    /** The producer's epoch; {@link #NO_EPOCH} if unknown, in which case any sequence number may follow. */
    public short producerEpoch() {
        return (short) (producer[producerAt + EPOCH_AND_ROWS] >> EPOCH_SHIFT);
    }

    /** The coordinator epoch of the last marker; {@link #NO_COORDINATOR_EPOCH} before the first one. */
    public int coordinatorEpoch() {
        return (int) readTransaction(COORDINATOR_EPOCH, NO_COORDINATOR_EPOCH);
    }

    /** The greatest timestamp of the last batch, or the last marker's timestamp. */
    public long lastTimestampMs() {
        return readTransaction(LAST_TIMESTAMP, newest(TIMESTAMP));
    }

    /**
     * The time of the producer's last write, for its expiration: by this broker's clock if it has appended the batch
     * itself, otherwise the last timestamp; {@link RecordBatch#NO_TIMESTAMP} if unknown.
     */
    long lastUsedMs() {
        return producer[producerAt + LAST_USED];
    }

    /** The first offset of the open transaction; {@link #NO_OFFSET} if there is none. */
    public long transactionFirstOffset() {
        return readTransaction(FIRST_OFFSET, NO_OFFSET);
    }

    public boolean hasOpenTransaction() {
        return transactionFirstOffset() != NO_OFFSET;
    }

    /** The number of retained batches, all of the current epoch. */
    public int batchCount() {
        return hasBatch() ? earlierCount() + 1 : 0;
    }

    private boolean hasBatch() {
        return lastOffset() != NO_OFFSET;
    }

    private int earlierCount() {
        return historyRow == NO_ROW ? 0 : (int) history[historyAt + PASSED_AND_COUNT];
    }

    /**
     * The number of consecutive sequence numbers up to the last one that are in the log; at most {@link #MOST_PASSED}.
     */
    private int passed() {
        return earlierCount() == 0 ? (int) Math.min(MOST_PASSED, 1L + (int) newest(SEQUENCES))
                : (int) (history[historyAt + PASSED_AND_COUNT] >> Integer.SIZE);
    }

    private long newest(int field) {
        return producer[producerAt + NEWEST_BATCH + field];
    }

    private long batch(int index, int field) {
        return index == earlierCount() ? newest(field)
                : history[historyAt + EARLIER_BATCHES + index * BATCH_LONGS + field];
    }

    /** The last offset of a batch; 0 is the oldest retained one. */
    public long batchLastOffset(int index) {
        return batch(index, LAST_OFFSET);
    }

    /** The last offset of a batch minus its first. */
    public int batchOffsetDelta(int index) {
        return (int) batch(index, SEQUENCES);
    }

    public long batchTimestampMs(int index) {
        return batch(index, TIMESTAMP);
    }

    public int batchLastSequence(int index) {
        return (int) (batch(index, SEQUENCES) >> Integer.SIZE);
    }

    /** The last sequence number; {@link RecordBatch#NO_SEQUENCE} if no batch is retained. */
    public int lastSequence() {
        return hasBatch() ? (int) (newest(SEQUENCES) >> Integer.SIZE) : RecordBatch.NO_SEQUENCE;
    }

    /** The last offset of the last batch; {@link #NO_OFFSET} if no batch is retained. */
    public long lastOffset() {
        return newest(LAST_OFFSET);
    }

    /** Returns the index of the retained batch with these sequence numbers; -1 if there is none. */
    int findBatch(int lastSequence, int offsetDelta) {
        long sequences = pack(lastSequence, offsetDelta);
        int earlier = earlierCount();
        for (int i = 0; i < earlier; i++) {
            if (history[historyAt + EARLIER_BATCHES + i * BATCH_LONGS + SEQUENCES] == sequences)
                return i;
        }
        return hasBatch() && newest(SEQUENCES) == sequences ? earlier : -1;
    }

    /**
     * Whether a batch of the current epoch is in the log, but too old to be retained. A producer retries such a batch
     * if the previous leader has responded late or not at all: meanwhile it has written more batches to the new leader
     * than it may have in flight at one broker.
     */
    boolean isOldDuplicate(int lastSequence, int offsetDelta) {
        if (!hasBatch())
            return false;
        long after = sequencesSince(lastSequence);
        return after + offsetDelta < passed()
                && after >= sequencesSince(batchLastSequence(0)) + batchOffsetDelta(0) + 1;
    }

    /**
     * The number of consecutive sequence numbers in the log before the retained batches; not more than there are offsets
     * before them.
     */
    int forgottenSequences() {
        if (batchCount() < RETAINED_BATCHES)
            return 0;
        long retained = sequencesSince(batchLastSequence(0)) + batchOffsetDelta(0) + 1;
        return (int) Math.clamp(passed() - retained, 0, batchLastOffset(0) - batchOffsetDelta(0));
    }

    private long sequencesSince(int sequence) {
        return (long) lastSequence() - sequence & Integer.MAX_VALUE;
    }

    // ---- writing

    void setLastUsedMs(long timeMs) {
        write(LAST_USED, timeMs);
    }

    /** A sender's timestamp may be years old, and its key would then expire at once after a restart. */
    private void setLastUsedByTimestamp(long timestampMs) {
        setLastUsedMs(DerivedProducerIds.hasSendersTime(producerId) ? RecordBatch.NO_TIMESTAMP : timestampMs);
    }

    void addBatch(short epoch, int lastSequence, long lastOffset, int offsetDelta, long timestampMs) {
        setEpoch(epoch);
        if (hasBatch()) {
            boolean follows = RecordBatch.sequenceAfter(lastSequence(), 1 + offsetDelta) == lastSequence;
            moveNewestToHistory((int) Math.min(MOST_PASSED, (follows ? passed() : 0) + 1L + offsetDelta));
        }
        setLastUsedByTimestamp(timestampMs);
        producer[producerAt + NEWEST_BATCH + LAST_OFFSET] = lastOffset;
        producer[producerAt + NEWEST_BATCH + TIMESTAMP] = timestampMs;
        producer[producerAt + NEWEST_BATCH + SEQUENCES] = pack(lastSequence, offsetDelta);
        if (transactionRow != NO_ROW)
            writeTransaction(LAST_TIMESTAMP, timestampMs);
    }

    private void moveNewestToHistory(int passed) {
        openHistory();
        int first = historyAt + EARLIER_BATCHES;
        int count = earlierCount();
        if (count == RETAINED_BATCHES - 1) {
            count--;
            System.arraycopy(history, first + BATCH_LONGS, history, first, count * BATCH_LONGS);
        }
        int at = first + count * BATCH_LONGS;
        history[at + LAST_OFFSET] = newest(LAST_OFFSET);
        history[at + TIMESTAMP] = newest(TIMESTAMP);
        history[at + SEQUENCES] = newest(SEQUENCES);
        history[historyAt + PASSED_AND_COUNT] = pack(passed, count + 1);
    }

    void beginTransaction(long firstOffset) {
        writeTransaction(FIRST_OFFSET, firstOffset);
    }

    /** Applies a marker: ends the transaction; a new epoch drops the batches of the old one. */
    void endTransaction(short epoch, int coordinatorEpoch, long timestampMs) {
        setEpoch(epoch);
        set(coordinatorEpoch, timestampMs, NO_OFFSET);
    }

    /** Sets the fields of a snapshot entry that do not belong to a batch. */
    void set(int coordinatorEpoch, long lastTimestampMs, long transactionFirstOffset) {
        setLastUsedByTimestamp(lastTimestampMs);
        if (coordinatorEpoch == coordinatorEpoch() && lastTimestampMs == lastTimestampMs()
                && transactionFirstOffset == transactionFirstOffset())
            return; // So a producer without transactions gets no row for them.
        writeTransaction(COORDINATOR_EPOCH, coordinatorEpoch);
        writeTransaction(LAST_TIMESTAMP, lastTimestampMs);
        writeTransaction(FIRST_OFFSET, transactionFirstOffset);
    }

    void setEpoch(short epoch) {
        if (epoch == producerEpoch())
            return;
        writeEpochAndRows(epoch);
        write(NEWEST_BATCH + LAST_OFFSET, NO_OFFSET);
        if (earlierCount() > 0) {
            openHistory();
            history[historyAt + PASSED_AND_COUNT] = 0;
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("producer ").append(producerId()).append(" epoch ")
                .append(producerEpoch()).append(" coordinator epoch ").append(coordinatorEpoch())
                .append(" last timestamp ").append(lastTimestampMs()).append(" transaction from ")
                .append(transactionFirstOffset());
        for (int i = 0; i < batchCount(); i++)
            text.append(" [sequence to ").append(batchLastSequence(i)).append(" at ")
                    .append(batchLastOffset(i) - batchOffsetDelta(i)).append("..").append(batchLastOffset(i))
                    .append(" time ").append(batchTimestampMs(i)).append(']');
        return text.toString();
    }
}

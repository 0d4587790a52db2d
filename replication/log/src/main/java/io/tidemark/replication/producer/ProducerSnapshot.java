package io.tidemark.replication.producer;

import io.tidemark.common.digest.Digests;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes snapshots of {@link ProducerStates}, version 1 of Kafka's format:
 *
 * <pre>
 *   0 version int16 = 1 | 2 crc uint32, CRC32C of all that follows | 6 count int32 | 10 entries of 46 bytes:
 *
 *   0 producerId     int64 | 14 lastOffset       int64, -1 without a batch
 *   8 producerEpoch  int16 | 22 offsetDelta      int32, last offset less first
 *  10 lastSequence   int32 | 26 timestamp        int64
 *                          | 34 coordinatorEpoch int32, -1 before any marker
 *                          | 38 currentTxnFirstOffset int64, -1 without an open transaction
 * </pre>
 *
 * <p>Kafka writes one entry per producer, and so has one batch of five after a restart. Here each retained batch has an
 * entry, older ones first, all with the same epochs and transaction. The last entry has the producer's last timestamp;
 * if that is a marker's, the last batch has two entries, the first with its own timestamp. If there were batches before
 * the retained ones, they have one entry together, as if they were one: so their duplicates are recognised after a restart
 * too. Kafka's loader uses the last entry of an id, which is what Kafka would have written itself.
 *
 * <p>Producers of an era other than 0 are preceded by an entry with the era as its producer epoch, and -1 elsewhere.
 */
public final class ProducerSnapshot {
    /** The largest size that is read: enough for 200,000 producers, each with seven entries. */
    public static final int MAX_BYTES = 64 << 20;

    private static final short VERSION = 1;
    private static final int CRC_AT = 2;
    private static final int COUNT_AT = 6;
    private static final int ENTRIES_AT = 10;
    private static final int ENTRY_BYTES = 46;

    private ProducerSnapshot() {}

    /** Encodes {@code states}. Runs on the thread that owns them; the result may be used on any. */
    public static ByteBuffer encode(ProducerStates states) {
        return encode(states.copy());
    }

    /**
     * Encodes the producers that have no batch from an offset on, as a snapshot at that offset: the batches from there on
     * tell the states of the others.
     */
    public static ByteBuffer encodeBefore(ProducerTable states, long offset) {
        return encode(states
                .without(state -> state.lastOffset() >= offset || state.transactionFirstOffset() >= offset));
    }

    /** Encodes a {@linkplain ProducerStates#copy copy} of the states, on any thread. */
    public static ByteBuffer encode(ProducerTable states) {
        boolean hasEra = states.era() != 0 && states.size() > 0;
        int count = states.sum(ProducerSnapshot::entryCount) + (hasEra ? 1 : 0);
        ByteBuffer bytes = ByteBuffer.allocate(ENTRIES_AT + Math.multiplyExact(count, ENTRY_BYTES));
        bytes.putShort(VERSION).putInt(0).putInt(count);
        if (hasEra)
            putEra(bytes, states.era());
        states.scanById(state -> putEntries(bytes, state));
        return bytes.putInt(CRC_AT, crcOf(bytes.flip()));
    }

    /** Returns whether an encoded snapshot has no producer. */
    public static boolean isEmpty(ByteBuffer bytes) {
        return bytes.remaining() <= ENTRIES_AT;
    }

    /**
     * Reads a snapshot into empty states. If it is damaged, they have a part of it, and must be reset.
     *
     * @param offset the offset in the file's name; all batches must be below it
     */
    public static void decode(Path file, long offset, ByteBuffer bytes, ProducerStates into)
            throws CorruptStateFileException {
        if (bytes.limit() < ENTRIES_AT)
            throw new CorruptStateFileException(file, bytes.limit() + " bytes are too short for a snapshot");
        if (bytes.getShort(0) != VERSION)
            throw new CorruptStateFileException(file,
                    "snapshot version " + bytes.getShort(0) + ", not " + VERSION);
        if (bytes.getInt(CRC_AT) != crcOf(bytes))
            throw new CorruptStateFileException(file, "the checksum is wrong");
        int count = bytes.getInt(COUNT_AT);
        if (count != (bytes.limit() - ENTRIES_AT) / ENTRY_BYTES
                || (bytes.limit() - ENTRIES_AT) % ENTRY_BYTES != 0)
            throw new CorruptStateFileException(file, count + " entries in " + bytes.limit() + " bytes");
        ProducerState state = null;
        int era = getEra(bytes);
        for (int at = era == 0 ? ENTRIES_AT : ENTRIES_AT + ENTRY_BYTES; at < bytes
                .limit(); at += ENTRY_BYTES) {
            long producerId = bytes.getLong(at);
            if (state == null || state.producerId() != producerId) {
                loadTransaction(file, state, into);
                state = into.load(producerId, era);
                if (state == null)
                    throw new CorruptStateFileException(file,
                            "two entries contradict each other: producer " + producerId);
            }
            getEntry(file, offset, bytes.position(at), state);
        }
        loadTransaction(file, state, into);
    }

    private static void putEra(ByteBuffer bytes, int era) {
        byte[] entry = new byte[ENTRY_BYTES];
        Arrays.fill(entry, (byte) -1);
        bytes.put(ByteBuffer.wrap(entry).putShort(Long.BYTES, (short) era));
    }

    private static int getEra(ByteBuffer bytes) {
        boolean hasEra = bytes.limit() > ENTRIES_AT + ENTRY_BYTES
                && bytes.getLong(ENTRIES_AT) == RecordBatch.NO_PRODUCER_ID;
        return hasEra ? bytes.getShort(ENTRIES_AT + Long.BYTES) : 0;
    }

    private static void loadTransaction(Path file, @Nullable ProducerState state, ProducerStates into)
            throws CorruptStateFileException {
        if (state != null && !into.loadTransaction(state))
            throw new CorruptStateFileException(file, "two entries contradict each other: " + state);
    }

    private static int entryCount(ProducerState state) {
        int batches = state.batchCount();
        int entries = state.forgottenSequences() > 0 ? batches + 1 : batches;
        return hasMarkerTime(state) ? entries + 1 : entries;
    }

    private static boolean hasMarkerTime(ProducerState state) {
        int batches = state.batchCount();
        return batches == 0 || state.batchTimestampMs(batches - 1) != state.lastTimestampMs();
    }

    private static void putEntries(ByteBuffer bytes, ProducerState state) {
        int batches = state.batchCount();
        int forgotten = state.forgottenSequences();
        if (forgotten > 0)
            putEntry(bytes, state,
                    state.batchLastSequence(0) - state.batchOffsetDelta(0) - 1 & Integer.MAX_VALUE,
                    state.batchLastOffset(0) - state.batchOffsetDelta(0) - 1, forgotten - 1,
                    state.batchTimestampMs(0));
        for (int i = 0; i < batches; i++)
            putBatch(bytes, state, i, state.batchTimestampMs(i));
        if (hasMarkerTime(state))
            putBatch(bytes, state, batches - 1, state.lastTimestampMs());
    }

    private static void putBatch(ByteBuffer bytes, ProducerState state, int batch, long timestampMs) {
        if (batch < 0)
            putEntry(bytes, state, RecordBatch.NO_SEQUENCE, ProducerState.NO_OFFSET, 0, timestampMs);
        else
            putEntry(bytes, state, state.batchLastSequence(batch), state.batchLastOffset(batch),
                    state.batchOffsetDelta(batch), timestampMs);
    }

    private static void putEntry(ByteBuffer bytes, ProducerState state, int lastSequence, long lastOffset,
            int offsetDelta, long timestampMs) {
        bytes.putLong(state.producerId()).putShort(state.producerEpoch()).putInt(lastSequence)
                .putLong(lastOffset).putInt(offsetDelta);
        bytes.putLong(timestampMs).putInt(state.coordinatorEpoch()).putLong(state.transactionFirstOffset());
    }

    private static void getEntry(Path file, long offset, ByteBuffer bytes, ProducerState into)
            throws CorruptStateFileException {
        long producerId = bytes.getLong();
        short epoch = bytes.getShort();
        int lastSequence = bytes.getInt();
        long lastOffset = bytes.getLong();
        int offsetDelta = bytes.getInt();
        long timestampMs = bytes.getLong();
        int coordinatorEpoch = bytes.getInt();
        long transactionFirstOffset = Math.max(ProducerState.NO_OFFSET, bytes.getLong());
        if (producerId < 0 || lastOffset >= offset || transactionFirstOffset >= offset
                || (lastOffset >= 0 && (offsetDelta < 0 || offsetDelta > lastOffset)))
            throw new CorruptStateFileException(file,
                    "producer " + producerId + " with last offset " + lastOffset
                            + ", delta " + offsetDelta + ", transaction from " + transactionFirstOffset
                            + " cannot be in a snapshot at offset " + offset);
        into.setEpoch(epoch);
        if (lastOffset >= 0 && lastOffset != into.lastOffset())
            into.addBatch(epoch, lastSequence, lastOffset, offsetDelta, timestampMs);
        into.set(coordinatorEpoch, timestampMs, transactionFirstOffset);
    }

    private static int crcOf(ByteBuffer bytes) {
        return (int) Digests.crc32c(bytes.duplicate().position(COUNT_AT));
    }
}

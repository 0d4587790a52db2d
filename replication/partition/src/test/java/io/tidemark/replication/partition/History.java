package io.tidemark.replication.partition;

import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;

/** The observations of clients, which must remain true. Each record has a unique number as its value. */
public final class History {
    /** A record as a reader observed it. */
    public record ObservedRecord(long offset, int value, int leaderEpoch, long producerId) {}

    /** A record that was acknowledged to a producer. */
    public record Acknowledged(long offset, int value) {}

    private static final int TOMBSTONE = -1;

    private final TreeMap<Long, ObservedRecord> committed = new TreeMap<>();
    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private final Map<Integer, Integer> leaderOfEpoch = new HashMap<>();
    private final Map<Integer, Long> highWatermarkOfEpoch = new HashMap<>();
    private final TreeMap<Integer, Long> deletedInEpoch = new TreeMap<>();
    private long reads;
    private long greatestDeletion;

    public List<Acknowledged> acknowledged() {
        return acknowledged;
    }

    public NavigableMap<Long, ObservedRecord> committed() {
        return committed;
    }

    public long reads() {
        return reads;
    }

    public void acknowledged(long offset, int value) {
        acknowledged.add(new Acknowledged(offset, value));
    }

    /** Records that a broker has appended as the leader of an epoch. No other broker may do so in the same epoch. */
    public void appended(int leaderEpoch, int broker) {
        Integer earlier = leaderOfEpoch.putIfAbsent(leaderEpoch, broker);
        if (earlier != null && earlier != broker)
            throw new AssertionError(
                    "brokers " + earlier + " and " + broker + " append in epoch " + leaderEpoch);
    }

    /** Records a leader's high watermark, which must not decrease within an epoch. */
    public void leads(int leaderEpoch, long highWatermark) {
        Long before = highWatermarkOfEpoch.put(leaderEpoch, highWatermark);
        if (before != null && before > highWatermark)
            throw new AssertionError(
                    "the high watermark of epoch " + leaderEpoch + " fell from " + before + " to "
                            + highWatermark);
    }

    /** Records that somebody wants to delete the records below an offset, whether or not that will succeed. */
    public void deleting(long below) {
        greatestDeletion = Math.max(greatestDeletion, below);
    }

    /** Returns the offset below which records may be gone, because somebody wanted to delete them. */
    public long greatestDeletion() {
        return greatestDeletion;
    }

    /** Records that the leader of an epoch has acknowledged the deletion of the records below an offset. */
    public void deleted(int leaderEpoch, long below) {
        deletedInEpoch.merge(leaderEpoch, below, Math::max);
    }

    /** Returns the number of epochs in which a deletion was acknowledged. */
    public int deletions() {
        return deletedInEpoch.size();
    }

    /**
     * Checks a leader's log start offset: no record whose deletion was acknowledged in this or an earlier epoch may
     * be in the log.
     */
    public void begins(int leaderEpoch, long logStartOffset) {
        deletedInEpoch.headMap(leaderEpoch, true).forEach((epoch, below) -> {
            if (below > logStartOffset)
                throw new AssertionError("the records below " + below + " were deleted in epoch " + epoch
                        + ", and epoch " + leaderEpoch + " has them from " + logStartOffset + " on");
        });
    }

    /** Records a committed read. Every other read of the same offset must return the same record. */
    public void readCommitted(String where, ObservedRecord observedRecord) {
        reads++;
        ObservedRecord before = committed.putIfAbsent(observedRecord.offset(), observedRecord);
        if (before != null && !before.equals(observedRecord))
            throw new AssertionError(
                    where + " has " + observedRecord + " below a high watermark, where " + before + " was");
    }

    /** Returns all records of a log between two offsets, or those before the first damage. */
    public static List<ObservedRecord> records(PartitionLog log, long from, long upTo) {
        long first = Math.max(from, log.logStartOffset());
        return pieces(log, first, upTo).stream().flatMap(bytes -> parse(bytes).stream())
                .filter(each -> each.offset() >= first && each.offset() < upTo)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Returns the batches that hold those records, in several buffers. The first may begin earlier. */
    public static List<ByteBuffer> pieces(PartitionLog log, long from, long upTo) {
        List<ByteBuffer> found = new ArrayList<>();
        long next = from;
        while (next < upTo) {
            LogRead read = log.read(next, upTo, 10_000, true);
            if (read instanceof LogRead.Damaged)
                return found;
            if (!(read instanceof LogRead.Records records))
                throw new AssertionError(
                        log.directory() + " at " + next + " of " + log.logStartOffset() + " to "
                                + log.logEndOffset() + ": " + read);
            ByteBuffer bytes = read(records.region(), ByteBuffer.allocate(records.region().bytes()));
            if (!bytes.hasRemaining())
                return found;
            found.add(bytes);
            // Compaction may have left batches without records.
            next = upTo;
            for (MutableRecordBatch batch : MemoryRecords.readableRecords(bytes.duplicate()).batches())
                next = batch.nextOffset();
        }
        return found;
    }

    /**
     * Returns the bytes of a region and releases it. There are none if the file was truncated meanwhile: a node then
     * closes the connection.
     */
    public static ByteBuffer bytes(LogRegion region) {
        return read(region, ByteBuffer.allocateDirect(region.bytes()));
    }

    private static ByteBuffer read(LogRegion region, ByteBuffer bytes) {
        try {
            region.read(bytes);
            return bytes.flip();
        } catch (EOFException truncated) {
            return ByteBuffer.allocate(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            region.release();
        }
    }

    public static List<ObservedRecord> parse(ByteBuffer bytes) {
        List<ObservedRecord> found = new ArrayList<>();
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(bytes.duplicate()).batches()) {
            for (Record each : batch)
                found.add(new ObservedRecord(each.offset(),
                        each.hasValue() ? each.value().getInt(0) : TOMBSTONE,
                        batch.partitionLeaderEpoch(), batch.producerId()));
        }
        return found;
    }
}

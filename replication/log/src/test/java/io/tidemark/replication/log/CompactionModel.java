package io.tidemark.replication.log;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Everything that was ever appended to a compacted log, in plain lists, and the expected state of the log. */
final class CompactionModel {
    /**
     * A record.
     *
     * @param value null for a tombstone
     * @param appendedMs the time of the append, by the log's clock
     */
    record Entry(long offset, String key, @Nullable String value, long timestampMs, long appendedMs) {}

    /** A batch, with or without a producer; one without entries is a marker. */
    record Batch(long baseOffset, long endOffset, long producerId, boolean isTransactional, boolean isAbort,
            int epoch, List<Entry> entries) {
        boolean isMarker() {
            return entries.isEmpty();
        }
    }

    private final List<Batch> batches = new ArrayList<>();

    void add(Batch batch) {
        batches.add(batch);
    }

    long endOffset() {
        return batches.isEmpty() ? 0 : batches.getLast().endOffset();
    }

    /** The base offset of the batch that contains an offset. */
    long batchAt(long offset) {
        return batches.stream().filter(each -> each.endOffset() > offset).mapToLong(Batch::baseOffset)
                .findFirst().orElse(endOffset());
    }

    /** Truncates the model. */
    void truncateTo(long endOffset) {
        batches.removeIf(each -> each.baseOffset() >= endOffset);
    }

    /** The number of records that a producer has written, which is its next sequence number. */
    int nextSequence(long producerId) {
        return batches.stream().filter(each -> each.producerId() == producerId)
                .mapToInt(each -> each.entries().size()).sum();
    }

    boolean isInTransaction(long producerId) {
        return firstOffsetsOfOpen().containsKey(producerId);
    }

    private Map<Long, Long> firstOffsetsOfOpen() {
        Map<Long, Long> open = new HashMap<>();
        for (Batch each : batches) {
            if (each.isMarker())
                open.remove(each.producerId());
            else if (each.isTransactional())
                open.putIfAbsent(each.producerId(), each.baseOffset());
        }
        return open;
    }

    /** The offset below which all transactions have ended. */
    long lastStableOffset() {
        return firstOffsetsOfOpen().values().stream().mapToLong(Long::longValue).min().orElse(endOffset());
    }

    /** All records but those of aborted transactions, by offset. */
    SortedMap<Long, Entry> committed() {
        TreeMap<Long, Entry> found = new TreeMap<>();
        Set<Batch> aborted = aborted();
        for (Batch each : batches) {
            if (aborted.contains(each))
                continue;
            for (Entry entry : each.entries()) found.put(entry.offset(), entry);
        }
        return found;
    }

    private Set<Batch> aborted() {
        Set<Batch> aborted = new HashSet<>();
        Map<Long, List<Batch>> open = new HashMap<>();
        for (Batch each : batches) {
            if (!each.isTransactional())
                continue;
            List<Batch> mine = open.computeIfAbsent(each.producerId(), _ -> new ArrayList<>());
            if (!each.isMarker())
                mine.add(each);
            else if (each.isAbort())
                aborted.addAll(mine);
            if (each.isMarker())
                mine.clear();
        }
        return aborted;
    }

    /** All records, aborted or not, by offset. */
    SortedMap<Long, Entry> all() {
        TreeMap<Long, Entry> found = new TreeMap<>();
        for (Batch each : batches) for (Entry entry : each.entries()) found.put(entry.offset(), entry);
        return found;
    }

    /** The end offset of an epoch, computed from the batches. */
    long endOfEpoch(int epoch) {
        return batches.stream().filter(each -> each.epoch() > epoch).mapToLong(Batch::baseOffset).findFirst()
                .orElse(endOffset());
    }
}

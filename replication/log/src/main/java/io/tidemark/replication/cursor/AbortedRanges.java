package io.tidemark.replication.cursor;

import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.RecordBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.message.FetchResponseData;

/**
 * Decides which batches belong to aborted transactions (KIP-98). A transaction covers its producer's batches from its
 * first offset up to its abort marker. The index of a log has both offsets. A fetch response has only the first, so
 * there a range stays open until the reader passes the marker.
 */
public final class AbortedRanges {
    /** For a reader that takes aborted records, too. It never changes, so threads may share it. */
    public static final AbortedRanges NONE = new AbortedRanges();

    private static final long OPEN = Long.MAX_VALUE;

    /** For each producer, the offsets of its abort markers by the first offsets of their transactions. */
    private final Map<Long, NavigableMap<Long, Long>> markers = new HashMap<>();

    private AbortedRanges() {}

    /** Returns the ranges from the index of a log or of a remote segment. They suit batches in any order. */
    public static AbortedRanges ofIndex(List<AbortedTransaction> transactions) {
        if (transactions.isEmpty())
            return NONE;
        AbortedRanges ranges = new AbortedRanges();
        transactions.forEach(each -> ranges.add(each.producerId(), each.firstOffset(), each.lastOffset()));
        return ranges;
    }

    /** Returns the ranges from a fetch response. They must be asked about all of its batches, in order. */
    public static AbortedRanges ofResponse(FetchResponseData.PartitionData response) {
        AbortedRanges ranges = new AbortedRanges();
        if (response.abortedTransactions() != null)
            response.abortedTransactions()
                    .forEach(each -> ranges.add(each.producerId(), each.firstOffset(), OPEN));
        return ranges;
    }

    private void add(long producerId, long firstOffset, long markerOffset) {
        markers.computeIfAbsent(producerId, _ -> new TreeMap<>()).merge(firstOffset, markerOffset, Math::max);
    }

    /** Returns whether a batch has records of an aborted transaction. A marker has none. */
    boolean covers(RecordBatch batch) {
        NavigableMap<Long, Long> ofProducer = markers.isEmpty() || !batch.isTransactional() ? null
                : markers.get(batch.producerId());
        Map.Entry<Long, Long> range = ofProducer == null ? null : ofProducer.floorEntry(batch.lastOffset());
        if (ofProducer == null || range == null)
            return false;
        if (batch.isControl() && range.getValue() == OPEN && isAbortMarker(batch))
            ofProducer.put(range.getKey(), batch.baseOffset());
        return !batch.isControl() && batch.baseOffset() < range.getValue();
    }

    /** A marker that compaction has emptied ends no transaction, neither for the log nor for Kafka's consumer. */
    private static boolean isAbortMarker(RecordBatch control) {
        try {
            TransactionMarker marker = TransactionMarker.read(control);
            return marker != null && marker.isAbort();
        } catch (InvalidRecordException otherControlRecord) {
            return false;
        }
    }
}

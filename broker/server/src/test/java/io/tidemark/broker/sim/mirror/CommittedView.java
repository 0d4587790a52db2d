package io.tidemark.broker.sim.mirror;

import io.tidemark.common.id.Era;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.LogRead;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.ControlRecordType;

/** The committed records of a log: by its markers, and as a consumer with {@code read_committed} gets them. */
final class CommittedView {
    private static final int FETCH_BYTES = 3_000;

    private CommittedView() {}

    /** A marker commits only records of its own cluster, whose producer ids the other one issues too. */
    static List<LoggedBatch.Entry> byMarkers(PartitionLog log, long from) {
        Map<Long, LoggedBatch> nextMarkers = new HashMap<>();
        List<LoggedBatch.Entry> found = new ArrayList<>();
        for (LoggedBatch each : LoggedBatch.allOf(log).reversed()) {
            LoggedBatch marker = nextMarkers.get(each.producerId());
            if (each.batch().isControlBatch())
                nextMarkers.put(each.producerId(), each);
            else if (!each.batch().isTransactional()
                    || (marker != null && marker.isMarker(ControlRecordType.COMMIT)
                            && Era.of(marker.epoch()) == Era.of(each.epoch())))
                found.addAll(each.entries().reversed());
        }
        return found.reversed().stream().filter(each -> each.offset() >= from).toList();
    }

    /** Returns the newest value of each key, which compaction does not change. */
    static Map<Integer, Integer> table(PartitionLog log, long from) {
        return table(log, from, Long.MAX_VALUE);
    }

    static Map<Integer, Integer> table(PartitionLog log, long from, long to) {
        Map<Integer, Integer> table = new TreeMap<>();
        byMarkers(log, from).stream().filter(each -> each.offset() < to)
                .forEach(each -> table.compute(each.key(), (_, _) -> each.value()));
        return table;
    }

    /** Fails unless a consumer gets exactly the committed records below the last stable offset. */
    static void requireIsolation(PartitionLog log) {
        List<LoggedBatch.Entry> read = new ArrayList<>();
        for (long next = log.logStartOffset(); next < log.lastStableOffset();)
            next = consume(log, next, read);
        List<LoggedBatch.Entry> committed = byMarkers(log, log.logStartOffset()).stream()
                .filter(each -> each.offset() < log.lastStableOffset()).toList();
        if (!read.equals(committed))
            throw new AssertionError("read_committed returns " + read + ", and not " + committed);
    }

    /** Filters one response as Kafka's consumer does, and returns the next offset. */
    private static long consume(PartitionLog log, long from, List<LoggedBatch.Entry> into) {
        if (!(log.read(from, log.lastStableOffset(), FETCH_BYTES,
                true) instanceof LogRead.Records(var region)))
            return log.lastStableOffset();
        Queue<AbortedTransaction> aborted = new PriorityQueue<>(
                Comparator.comparingLong(AbortedTransaction::firstOffset));
        aborted.addAll(log.abortedTransactions(from, region));
        Set<Long> aborting = new HashSet<>();
        List<LoggedBatch> batches = LoggedBatch.parse(History.bytes(region));
        for (LoggedBatch each : batches) {
            while (!aborted.isEmpty() && aborted.element().firstOffset() < each.end())
                aborting.add(aborted.remove().producerId());
            if (each.isMarker(ControlRecordType.ABORT))
                aborting.remove(each.producerId());
            else if (!each.batch().isTransactional() || !aborting.contains(each.producerId()))
                each.entries().stream().filter(entry -> entry.offset() >= from).forEach(into::add);
        }
        return batches.getLast().end();
    }
}

package io.tidemark.broker.sim;

import io.tidemark.common.wire.ScheduleHeaders;
import io.tidemark.common.wire.ScheduleOrigin;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.record.LogRead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;

/** All that a partition has committed, as it was before compaction, and what clients were told about it. */
final class ScheduleHistory {
    /**
     * A record of a schedule's topic or a target.
     *
     * @param dueMs what the value says; {@link #TOMBSTONE} without one
     * @param sourceOffset that of the schedule, if the record is its delivery or its copy; otherwise its own
     * @param seenMs when it was first below a high watermark
     */
    record LoggedRecord(long offset, String key, long dueMs, long producerId, long sourceOffset,
            long seenMs) {
        static final long TOMBSTONE = -1;
    }

    private final Map<Long, List<LoggedRecord>> open = new HashMap<>();
    private final NavigableMap<Long, LoggedRecord> committed = new TreeMap<>();
    private final List<LoggedRecord> aborted = new ArrayList<>();
    private final Map<Long, Long> acknowledgedMs = new HashMap<>();
    private long nextOffset;

    /** Reads what a replica has committed since the last call. */
    void follow(PartitionLog log, long nowMs) {
        while (nextOffset < log.highWatermark()
                && log.read(nextOffset, log.highWatermark(), 10_000, true) instanceof LogRead.Records read) {
            long from = nextOffset;
            for (MutableRecordBatch batch : MemoryRecords.readableRecords(History.bytes(read.region()))
                    .batches()) {
                if (batch.baseOffset() != nextOffset || !Objects.equals(batch.countOrNull(),
                        (int) (batch.nextOffset() - batch.baseOffset())))
                    return; // Another replica has not compacted it yet.
                batch.forEach(each -> add(batch, each, nowMs));
                nextOffset = batch.nextOffset();
            }
            if (nextOffset == from)
                return;
        }
    }

    private void add(MutableRecordBatch batch, Record record, long nowMs) {
        if (batch.isControlBatch()) {
            List<LoggedRecord> ended = Objects.requireNonNullElse(open.remove(batch.producerId()), List.of());
            if (ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT)
                ended.forEach(each -> committed.put(each.offset(), each));
            else
                aborted.addAll(ended);
            return;
        }
        long sourceOffset = Stream.of(record.headers())
                .filter(each -> each.key().equals(ScheduleHeaders.OFFSET))
                .mapToLong(each -> Long.parseLong(Utils.utf8(each.value()))).findAny()
                .orElse(ScheduleOrigin.of(record.offset(), 0, List.of(record.headers())).offset());
        LoggedRecord logged = new LoggedRecord(record.offset(), Utils.utf8(record.key()),
                record.hasValue() ? record.value().getLong(Integer.BYTES) : LoggedRecord.TOMBSTONE,
                batch.producerId(),
                sourceOffset, nowMs);
        if (batch.isTransactional())
            open.computeIfAbsent(batch.producerId(), _ -> new ArrayList<>()).add(logged);
        else
            committed.put(logged.offset(), logged);
    }

    void acknowledged(List<Long> offsets, long nowMs) {
        offsets.forEach(each -> acknowledgedMs.put(each, nowMs));
    }

    /** Returns when a client learnt that a record is committed; never if none did. */
    long acknowledgedMs(LoggedRecord record) {
        return acknowledgedMs.getOrDefault(record.offset(), Long.MAX_VALUE);
    }

    /** Returns the committed records of each key, in the order of their offsets. */
    Map<String, List<LoggedRecord>> byKey() {
        return committed.values().stream().collect(Collectors.groupingBy(LoggedRecord::key));
    }

    List<LoggedRecord> aborted() {
        return aborted;
    }

    /** Returns whether it has read a log to its end, and found no open transaction. */
    boolean isSettled(PartitionLog log) {
        return nextOffset == log.logEndOffset() && open.isEmpty();
    }
}

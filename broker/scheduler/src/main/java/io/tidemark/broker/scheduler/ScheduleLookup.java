package io.tidemark.broker.scheduler;

import io.tidemark.replication.fetch.LogScanner;
import io.tidemark.replication.fetch.LogScanner.Advanced;
import io.tidemark.replication.fetch.LogScanner.Unreadable;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the records of some schedules, each batch once. Owned by the shard.
 *
 * @param <T> what is kept of a record
 */
final class ScheduleLookup<T> {
    private static final int READ_BYTES = 64 << 10;

    /** The result for one offset. */
    sealed interface LookupResult<T> {}

    record FoundRecord<T>(long offset, T content, int bytes) implements LookupResult<T> {}

    /** The log has no record there: it was deleted, or compacted because its key has a later one. */
    record AbsentRecord<T>() implements LookupResult<T> {}

    record UnreadableRecord<T>(String why) implements LookupResult<T> {}

    private final LogScanner log;
    private final long[] offsets;
    private final Function<ScheduleRecord, T> content;
    private final Consumer<Map<Long, LookupResult<T>>> callback;
    private final Map<Long, LookupResult<T>> results = new HashMap<>();
    private long bytesLeft;
    private int next;

    /**
     * @param maxBytes no further record is read once this many bytes of records are
     * @param content called on an I/O thread
     * @param callback gets the results by offset, which lack the last ones if there are too many bytes
     */
    ScheduleLookup(LogScanner log, List<PendingSchedule> schedules, long maxBytes,
            Function<ScheduleRecord, T> content,
            Consumer<Map<Long, LookupResult<T>>> callback) {
        this.log = log;
        this.content = content;
        this.callback = callback;
        offsets = schedules.stream().mapToLong(each -> each.offset).sorted().toArray();
        bytesLeft = maxBytes;
    }

    void readNext() {
        if (next == offsets.length || bytesLeft <= 0) {
            callback.accept(results);
            return;
        }
        WantedRecords<T> wanted = new WantedRecords<>(offsets, next, bytesLeft, content);
        log.follow(offsets[next], READ_BYTES, wanted, result -> {
            switch (result) {
                case Advanced(long nextOffset) -> add(wanted.found, nextOffset);
                case Unreadable(String why) -> results.put(offsets[next++], new UnreadableRecord<>(why));
            }
            readNext();
        });
    }

    private void add(List<FoundRecord<T>> found, long nextOffset) {
        for (FoundRecord<T> each : found) {
            results.put(each.offset(), each);
            bytesLeft -= each.bytes();
        }
        // A read that has run out of bytes may have ended within a batch.
        long endOffset = bytesLeft > 0 ? nextOffset : found.getLast().offset();
        for (; next < offsets.length && offsets[next] < endOffset; next++)
            results.putIfAbsent(offsets[next], new AbsentRecord<>());
    }

    /** Owned by the I/O thread of one read. */
    private static final class WantedRecords<T> implements LogScanner.Visitor {
        private final List<FoundRecord<T>> found = new ArrayList<>();
        private final long[] offsets;
        private final Function<ScheduleRecord, T> content;
        private int next;
        private long bytesLeft;

        WantedRecords(long[] offsets, int next, long bytesLeft, Function<ScheduleRecord, T> content) {
            this.offsets = offsets;
            this.next = next;
            this.bytesLeft = bytesLeft;
            this.content = content;
        }

        @Override
        public boolean visit(RecordBatch batch) throws IOException {
            if (batch.isControl() || firstWanted(batch.baseOffset()) > batch.lastOffset())
                return next < offsets.length;
            try (RecordInput in = new RecordInput(batch)) {
                while (bytesLeft > 0 && next < offsets.length && offsets[next] <= batch.lastOffset()
                        && ScheduleRecord.advance(in)) {
                    ScheduleRecord record = firstWanted(in.offset()) == in.offset() ? ScheduleRecord.read(in)
                            : null;
                    if (record != null)
                        add(record);
                }
            }
            return bytesLeft > 0 && next < offsets.length && found.size() < LogReplay.MAX_RECORDS;
        }

        private long firstWanted(long from) {
            while (next < offsets.length && offsets[next] < from)
                next++;
            return next < offsets.length ? offsets[next] : Long.MAX_VALUE;
        }

        private void add(ScheduleRecord record) {
            found.add(new FoundRecord<>(record.offset(), content.apply(record), record.bytes()));
            bytesLeft -= record.bytes();
            next++;
        }
    }
}

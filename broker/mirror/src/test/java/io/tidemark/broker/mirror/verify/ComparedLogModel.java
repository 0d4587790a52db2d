package io.tidemark.broker.mirror.verify;

import io.tidemark.replication.cursor.BatchCursor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** A log with one record in each batch, which is compacted by Kafka's rules and read in small pieces. */
final class ComparedLogModel implements ComparedLog {
    static final long NO_PRODUCER = -1;

    private static final int BATCHES_PER_READ = 3;

    /** A record, or with a marker the end of its producer's transaction. */
    record ModelRecord(long producerId, @Nullable String key, @Nullable String value,
            @Nullable ControlRecordType marker) {}

    final NavigableMap<Long, ModelRecord> records = new TreeMap<>();
    long start;
    long end;
    int reads;
    int emptyReads;
    Runnable beforeRead = () -> {};

    void put(@Nullable String key, @Nullable String value) {
        put(NO_PRODUCER, key, value);
    }

    void put(long producerId, @Nullable String key, @Nullable String value) {
        records.put(end++, new ModelRecord(producerId, key, value, null));
    }

    void mark(long producerId, ControlRecordType marker) {
        records.put(end++, new ModelRecord(producerId, null, null, marker));
    }

    /** Appends what another log has after this one's end. */
    void follow(ComparedLogModel source) {
        records.putAll(source.records.tailMap(end));
        end = source.end;
    }

    /** Returns how a record's transaction has ended; null while it is open. */
    private @Nullable ControlRecordType outcome(long offset, ModelRecord record) {
        return record.producerId() == NO_PRODUCER ? ControlRecordType.COMMIT
                : records.tailMap(offset).values().stream()
                        .filter(each -> each.producerId() == record.producerId() && each.marker() != null)
                        .findFirst().map(ModelRecord::marker).orElse(null);
    }

    long lastStableOffset() {
        return records.entrySet().stream().filter(each -> outcome(each.getKey(), each.getValue()) == null)
                .mapToLong(Map.Entry::getKey).findFirst().orElse(end);
    }

    /** Returns the offset of each key's last committed record. */
    private Map<String, Long> latest(long below) {
        Map<String, Long> latest = new TreeMap<>();
        records.headMap(below).forEach((offset, record) -> {
            if (record.key() != null && outcome(offset, record) == ControlRecordType.COMMIT)
                latest.put(record.key(), offset);
        });
        return latest;
    }

    /** Returns what a consumer ends up with. */
    Map<String, Long> table() {
        Map<String, Long> table = latest(lastStableOffset());
        table.values().removeIf(offset -> Objects.requireNonNull(records.get(offset)).value() == null);
        return table;
    }

    /** Removes replaced and aborted records, and the tombstones and unused markers below an offset. */
    void compact(long expiredBelow) {
        long stable = lastStableOffset();
        Set<Long> latest = Set.copyOf(latest(stable).values());
        Set<Long> withRecords = new HashSet<>();
        records.headMap(stable).entrySet().removeIf(each -> {
            ModelRecord record = each.getValue();
            if (record.marker() != null)
                return !withRecords.remove(record.producerId()) && each.getKey() < expiredBelow;
            boolean stays = latest.contains(each.getKey())
                    && (record.value() != null || each.getKey() >= expiredBelow);
            if (stays)
                withRecords.add(record.producerId());
            return !stays;
        });
    }

    @Override
    public LogEnds ends() {
        return new LogEnds(start, lastStableOffset(), end);
    }

    @Override
    public LogPiece read(long offset) {
        reads++;
        beforeRead.run();
        if (offset < start)
            return new DeletedBelow(start);
        ByteBuffer bytes = ByteBuffer.allocate(1_000);
        List<AbortedTransaction> aborted = new ArrayList<>();
        if (emptyReads-- > 0)
            return ServedBatches.none();
        long stable = Math.max(offset, lastStableOffset());
        records.subMap(offset, stable).entrySet().stream().limit(BATCHES_PER_READ).forEach(each -> {
            bytes.put(batch(each.getKey(), each.getValue()).buffer());
            if (outcome(each.getKey(), each.getValue()) == ControlRecordType.ABORT)
                aborted.add(new AbortedTransaction().setProducerId(each.getValue().producerId())
                        .setFirstOffset(each.getKey()));
        });
        return bytes.position() == 0 ? new EmptyBelow(stable)
                : new ServedBatches(BatchCursor.of(new FetchResponseData.PartitionData()
                        .setRecords(MemoryRecords.readableRecords(bytes.flip()))
                        .setAbortedTransactions(aborted)));
    }

    private static MemoryRecords batch(long offset, ModelRecord record) {
        if (record.marker() != null)
            return MemoryRecords.withEndTransactionMarker(offset, 1, 0, record.producerId(), (short) 0,
                    new EndTransactionMarker(record.marker(), 0));
        SimpleRecord simple = new SimpleRecord(1, bytes(record.key()), bytes(record.value()));
        return record.producerId() == NO_PRODUCER
                ? MemoryRecords.withRecords(offset,
                        offset % 7 == 0 ? Compression.gzip().build() : Compression.NONE, 0, simple)
                : MemoryRecords.withTransactionalRecords(offset, Compression.NONE, record.producerId(),
                        (short) 0, 0, 0, simple);
    }

    private static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void pause(long ms) {
        // No time passes in the model.
    }
}

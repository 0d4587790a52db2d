package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.DeletedTopicFailure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A log with one record in each batch, whose compaction removes tombstones at once. */
final class ModelledLog implements CopiedLog {
    private static final int BATCHES_PER_READ = 3;

    /** A record; its value is empty in a tombstone. */
    record Written(int epoch, String key, String value) {}

    final NavigableMap<Long, Written> records = new TreeMap<>();
    private final Map<Long, ByteBuffer> batches = new HashMap<>();
    private final NavigableMap<Long, Integer> epochStarts = new TreeMap<>(Map.of(0L, 0));
    private final TopicIdPartition id;
    boolean isDeleted;
    private int epoch;
    private long start;
    private long end;

    ModelledLog(TopicIdPartition id) {
        this.id = id;
    }

    void append(String key, String value) {
        batches.put(end, MemoryRecords.withRecords(end, Compression.NONE, epoch,
                new SimpleRecord(1, key.getBytes(StandardCharsets.UTF_8),
                        value.getBytes(StandardCharsets.UTF_8)))
                .buffer());
        records.put(end++, new Written(epoch, key, value));
    }

    /** Elects a leader that lacks the last records. */
    void elect(int lost) {
        for (int i = 0; i < lost && records.size() > 1; i++) {
            records.pollLastEntry();
            end = records.lastKey() + 1;
        }
        epochStarts.tailMap(end).clear();
        epochStarts.put(end, ++epoch);
    }

    void retain(int offsets) {
        start = Math.max(start, end - offsets);
        records.headMap(start).clear();
    }

    void compact() {
        Set<String> seen = new HashSet<>();
        records.descendingMap().entrySet()
                .removeIf(each -> (!seen.add(each.getValue().key()) || each.getValue().value().isEmpty())
                        && each.getKey() < end - 1);
    }

    /** Returns what a consumer of these records ends up with: the last record of each key that has a value. */
    static Map<String, String> table(NavigableMap<Long, Written> records) {
        Map<String, String> table = new HashMap<>();
        records.forEach((offset, each) -> table.compute(each.key(),
                (_, _) -> each.value().isEmpty() ? null : offset + "/" + each.epoch() + each.value()));
        return table;
    }

    private ByteBuffer batchAt(long offset) {
        return Objects.requireNonNull(batches.get(offset)).duplicate();
    }

    @Override
    public CopiedLog.LogMark mark() {
        return new CopiedLog.LogMark(id, epoch, start, end,
                records.isEmpty() ? 0 : (long) records.size() * batchAt(records.lastKey()).remaining());
    }

    @Override
    public boolean continues(int lastEpoch, long endOffset) {
        return Objects.requireNonNull(epochStarts.floorEntry(endOffset - 1)).getValue() == lastEpoch;
    }

    @Override
    public ByteBuffer read(long offset) throws DeletedTopicFailure {
        if (isDeleted)
            throw new DeletedTopicFailure(id.topic());
        ByteBuffer read = ByteBuffer.allocate(1_000);
        Iterator<Long> offsets = records.tailMap(offset).keySet().iterator();
        for (int i = 0; i < BATCHES_PER_READ && offsets.hasNext(); i++)
            read.put(batchAt(offsets.next()));
        return read.flip();
    }
}

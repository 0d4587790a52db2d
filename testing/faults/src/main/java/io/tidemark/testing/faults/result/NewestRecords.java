package io.tidemark.testing.faults.result;

import io.tidemark.testing.cluster.LogBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.FileLogInputStream.FileChannelRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The newest record of each key in one replica of a compacted partition. Deleted keys and aborted transactions are left
 * out, since a compaction removes them at a different time on each replica.
 */
final class NewestRecords {
    /** The most keys that are compared; a partition with more is reported. */
    private static final int MAX_KEYS = 2_000_000;

    /** The newest record of a key; {@code hash} is that of its value. */
    private record Newest(long offset, int hash, boolean isDeletion) {}

    private final Map<ByteBuffer, Newest> newest = new HashMap<>();

    /** The records of open transactions by their producers. */
    private final Map<Long, Map<ByteBuffer, Newest>> open = new HashMap<>();

    private NewestRecords() {}

    static @Nullable String compare(ReplicaLogs logs, int one, int other) throws IOException {
        Path leftLog = Objects.requireNonNull(logs.directories().get(one));
        Path rightLog = Objects.requireNonNull(logs.directories().get(other));
        long start = logs.isTiered()
                ? Math.max(LogBatches.startOffset(leftLog), LogBatches.startOffset(rightLog)) : 0;
        Map<ByteBuffer, Newest> left;
        Map<ByteBuffer, Newest> right;
        try {
            left = read(leftLog, start, logs.highWatermark());
            right = read(rightLog, start, logs.highWatermark());
        } catch (KafkaException damaged) {
            return "the replica of node " + one + " or " + other + " is damaged: " + damaged.getMessage();
        }
        if (left.equals(right))
            return null;
        Map<ByteBuffer, Newest> onlyLeft = new HashMap<>(left);
        onlyLeft.entrySet().removeAll(right.entrySet());
        Map<ByteBuffer, Newest> onlyRight = new HashMap<>(right);
        onlyRight.entrySet().removeAll(left.entrySet());
        return "the newest records of " + Math.max(onlyLeft.size(), onlyRight.size())
                + " keys differ: node " + one + " has them at the offsets " + offsets(onlyLeft) + ", node "
                + other
                + " at " + offsets(onlyRight);
    }

    private static String offsets(Map<ByteBuffer, Newest> records) {
        return records.values().stream().map(Newest::offset).sorted().limit(10).toList().toString();
    }

    private static Map<ByteBuffer, Newest> read(Path directory, long start, long highWatermark)
            throws IOException {
        NewestRecords log = new NewestRecords();
        try (LogBatches batches = new LogBatches(directory, highWatermark)) {
            for (FileChannelRecordBatch each = batches.next(); each != null; each = batches.next()) {
                each.ensureValid();
                log.add(each);
                if (log.newest.size() > MAX_KEYS)
                    throw new IOException(directory + " has more than " + MAX_KEYS + " keys to compare");
            }
        }
        log.newest.values().removeIf(each -> each.isDeletion() || each.offset() < start);
        return log.newest;
    }

    private void add(FileChannelRecordBatch batch) {
        if (batch.isControlBatch()) {
            for (Record each : batch)
                end(batch.producerId(), ControlRecordType.parse(each.key()) == ControlRecordType.COMMIT);
            return;
        }
        Map<ByteBuffer, Newest> to = batch.isTransactional()
                ? open.computeIfAbsent(batch.producerId(), _ -> new HashMap<>())
                : newest;
        for (Record each : batch) {
            if (each.hasKey())
                to.put(ByteBuffer.wrap(Utils.toArray(each.key())),
                        new Newest(each.offset(), each.hasValue() ? each.value().hashCode() : 0,
                                !each.hasValue()));
        }
    }

    private void end(long producerId, boolean isCommitted) {
        Map<ByteBuffer, Newest> records = open.remove(producerId);
        if (records == null || !isCommitted)
            return;
        records.forEach((key, record) -> newest.merge(key, record,
                (a, b) -> a.offset() > b.offset() ? a : b));
    }
}

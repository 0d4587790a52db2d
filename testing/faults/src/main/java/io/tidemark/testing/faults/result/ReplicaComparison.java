package io.tidemark.testing.faults.result;

import io.tidemark.testing.cluster.LogBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.FileLogInputStream.FileChannelRecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Compares the replicas of a partition below its high watermark: byte by byte, batch after batch, since segments may
 * begin at different offsets. Compacted ones must have the same newest record of each key, since replicas are compacted
 * independently.
 */
public final class ReplicaComparison {
    private ReplicaComparison() {}

    /** One replica, at the batch to compare next. */
    private static final class Replica {
        private final int node;
        private final LogBatches batches;
        private @Nullable FileChannelRecordBatch batch;
        private ByteBuffer bytes = ByteBuffer.allocate(0);

        Replica(int node, LogBatches batches) {
            this.node = node;
            this.batches = batches;
        }

        /** Reads the next batch with a valid checksum that does not end before {@code start}. */
        void advance(long start) throws IOException {
            do {
                batch = batches.next();
            } while (batch != null && batch.lastOffset() < start);
            if (batch == null)
                return;
            batch.ensureValid();
            if (bytes.capacity() < batch.sizeInBytes())
                bytes = ByteBuffer.allocate(batch.sizeInBytes());
            bytes.clear();
            batch.writeTo(bytes);
            bytes.flip();
        }

        long offset() {
            return batch == null ? Long.MAX_VALUE : batch.baseOffset();
        }

        /** Describes the batch, for a message. */
        String describe() {
            return batch == null ? "node " + node + " has none"
                    : "node %d has one from %d to %d in leader epoch %d of %d bytes with the checksum %x"
                            .formatted(
                                    node, batch.baseOffset(), batch.lastOffset(),
                                    batch.partitionLeaderEpoch(),
                                    batch.sizeInBytes(), batch.checksum());
        }
    }

    /** Returns the first difference, or null. */
    public static @Nullable String compare(ReplicaLogs logs) throws IOException {
        Map<Integer, Path> directories = new TreeMap<>(logs.directories());
        int first = directories.keySet().iterator().next();
        for (int other : directories.keySet()) {
            if (other == first)
                continue;
            String difference = logs.isCompacted()
                    ? NewestRecords.compare(logs, first, other)
                    : compare(logs, first, other);
            if (difference != null)
                return logs.partition() + ": " + difference;
        }
        return null;
    }

    private static @Nullable String compare(ReplicaLogs logs, int one, int other) throws IOException {
        try (LogBatches left = batches(logs, one); LogBatches right = batches(logs, other)) {
            Replica a = new Replica(one, left);
            Replica b = new Replica(other, right);
            String broken = advance(a, 0);
            if (broken == null)
                broken = advance(b, 0);
            // Retention deletes old segments on each replica by itself.
            long start = Math.max(startOf(a, logs), startOf(b, logs));
            if (broken == null && a.offset() < start)
                broken = advance(a, start);
            if (broken == null && b.offset() < start)
                broken = advance(b, start);
            while (broken == null && (a.batch != null || b.batch != null)) {
                if (!a.bytes.equals(b.bytes) || a.offset() != b.offset())
                    return "the replicas differ at offset " + Math.min(a.offset(), b.offset()) + ": "
                            + a.describe() + ", " + b.describe();
                broken = advance(a, start);
                if (broken == null)
                    broken = advance(b, start);
            }
            return broken;
        }
    }

    /** A replica whose records have all been deleted begins at its empty segment. */
    private static long startOf(Replica replica, ReplicaLogs logs) throws IOException {
        return replica.batch != null ? replica.offset()
                : LogBatches.startOffset(Objects.requireNonNull(logs.directories().get(replica.node)));
    }

    private static LogBatches batches(ReplicaLogs logs, int node) throws IOException {
        return new LogBatches(Objects.requireNonNull(logs.directories().get(node)), logs.highWatermark());
    }

    /** Returns null, or a sentence about the damage if the next batch is damaged. */
    private static @Nullable String advance(Replica replica, long start) throws IOException {
        String after = replica.batch == null ? "its beginning" : "offset " + replica.batch.lastOffset();
        try {
            replica.advance(start);
            return null;
        } catch (KafkaException damaged) {
            return "the replica of node " + replica.node + " is damaged after " + after + ": "
                    + damaged.getMessage();
        }
    }
}

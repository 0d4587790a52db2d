package io.tidemark.testing.system.clients;

import io.tidemark.testing.cluster.LogBatches;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.FileLogInputStream.FileChannelRecordBatch;

/** Reads the batches of one partition from the log files of a running cluster's nodes. */
final class ReplicaBatches {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int POLL_MS = 20;

    /**
     * The properties that must be equal on all replicas. The CRC is computed from the bytes in the file.
     *
     * @param codec the name of the compression codec
     */
    record Batch(long baseOffset, long lastOffset, int leaderEpoch, int sizeInBytes, long crc,
            String codec) {}

    private ReplicaBatches() {}

    /**
     * Returns the batches below a high watermark, which must be equal on all nodes. Waits until the nodes have caught
     * up, and fails if they do not, or differ.
     */
    static List<Batch> sameOnAllNodes(ServerCluster cluster, TopicPartition partition, long highWatermark)
            throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            List<List<Batch>> replicas = new ArrayList<>();
            for (int node = 1; node <= cluster.size(); node++)
                replicas.add(below(highWatermark,
                        cluster.logDirectory(node).resolve(partition.toString())));
            if (replicas.stream().distinct().count() == 1 && reaches(replicas.getFirst(), highWatermark))
                return replicas.getFirst();
            if (System.nanoTime() > end)
                throw new AssertionError("the replicas of " + partition + " differ below " + highWatermark
                        + ": " + replicas.stream().map(ReplicaBatches::summary).toList());
            Pause.ms(POLL_MS);
        }
    }

    private static boolean reaches(List<Batch> batches, long highWatermark) {
        return highWatermark == 0
                || (!batches.isEmpty() && batches.getLast().lastOffset() == highWatermark - 1);
    }

    private static String summary(List<Batch> batches) {
        return batches.size() + " batches" + (batches.isEmpty() ? "" : ", the last " + batches.getLast());
    }

    private static List<Batch> below(long highWatermark, Path directory) throws IOException {
        List<Batch> found = new ArrayList<>();
        try (LogBatches batches = new LogBatches(directory, highWatermark)) {
            for (FileChannelRecordBatch each = batches.next(); each != null; each = batches.next())
                found.add(batch(each));
        }
        return found;
    }

    private static Batch batch(FileChannelRecordBatch batch) {
        batch.ensureValid();
        return new Batch(batch.baseOffset(), batch.lastOffset(), batch.partitionLeaderEpoch(),
                batch.sizeInBytes(), batch.checksum(), batch.compressionType().name);
    }
}

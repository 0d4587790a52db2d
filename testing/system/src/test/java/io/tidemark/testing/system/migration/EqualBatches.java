package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.LogBatches;
import io.tidemark.testing.cluster.Polling;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.FileLogInputStream.FileChannelRecordBatch;

/** Compares the log files of two running nodes byte for byte, leader epochs included. */
final class EqualBatches {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private EqualBatches() {}

    /**
     * Waits until a partition has the same batches in two log directories, and returns their number.
     *
     * @param end the offset that both must reach
     * @param isCleaned whether each side removes records at its own pace; then the batches that both still have whole count
     */
    static int await(Path source, Path copy, TopicPartition partition, long end, boolean isCleaned)
            throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (Polling polling = new Polling();; polling.pause()) {
            try {
                Map<Long, String> original = read(source.resolve(partition.toString()), end, isCleaned);
                Map<Long, String> copied = read(copy.resolve(partition.toString()), end, isCleaned);
                if (isCleaned) {
                    original.keySet().retainAll(copied.keySet());
                    copied.keySet().retainAll(original.keySet());
                } else if (end > 0) {
                    assertThat(original).as("%s in %s", partition, source).containsKey(end - 1);
                }
                assertThat(copied).as("%s in %s", partition, copy).isEqualTo(original);
                return copied.size();
            } catch (AssertionError | NoSuchFileException behindOrCleaning) {
                if (System.nanoTime() > deadline)
                    throw behindOrCleaning;
            }
        }
    }

    /** Returns the batches in hexadecimal, by their last offsets. */
    private static Map<Long, String> read(Path directory, long end, boolean onlyWhole) throws IOException {
        Map<Long, String> found = new TreeMap<>();
        try (LogBatches batches = new LogBatches(directory, end)) {
            for (FileChannelRecordBatch each = batches.next(); each != null; each = batches.next()) {
                ByteBuffer bytes = ByteBuffer.allocate(each.sizeInBytes());
                each.writeTo(bytes);
                if (!onlyWhole || each.countOrNull() == each.lastOffset() - each.baseOffset() + 1)
                    found.put(each.lastOffset(), HexFormat.of().formatHex(bytes.array()));
            }
        }
        return found;
    }
}

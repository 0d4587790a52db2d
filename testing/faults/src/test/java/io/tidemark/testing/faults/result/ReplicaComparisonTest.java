package io.tidemark.testing.faults.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares replicas that were written by hand. */
class ReplicaComparisonTest {
    private static final int PER_BATCH = 10;

    @TempDir
    Path directory;

    /** Adds a batch of records to a segment of a node; the record at offset N has the key N modulo {@code keys}. */
    private void write(int node, long segment, long offset, int keys, String value) throws IOException {
        Path partition = Files.createDirectories(directory.resolve("node-" + node));
        MemoryRecords batch = MemoryRecords.withRecords(offset, Compression.NONE,
                IntStream.range(0, PER_BATCH)
                        .mapToObj(each -> new SimpleRecord(1_000 + offset + each,
                                String.valueOf((offset + each) % keys).getBytes(StandardCharsets.UTF_8),
                                value.getBytes(StandardCharsets.UTF_8)))
                        .toArray(SimpleRecord[]::new));
        ByteBuffer bytes = batch.buffer().duplicate();
        try (var file = Files.newByteChannel(partition.resolve("%020d.log".formatted(segment)),
                StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            file.write(bytes);
        }
    }

    private @Nullable String compare(long highWatermark, boolean isCompacted) throws IOException {
        return ReplicaComparison.compare(new ReplicaLogs("orders-0", highWatermark, isCompacted, false,
                Map.of(1, directory.resolve("node-1"), 2, directory.resolve("node-2"))));
    }

    @Test
    void replicasWithTheSameBatchesInOtherSegmentsAreEqual() throws IOException {
        write(1, 0, 0, 5, "a");
        write(1, 0, 10, 5, "b");
        write(2, 0, 0, 5, "a");
        write(2, 10, 10, 5, "b");
        assertThat(compare(20, false)).isNull();
    }

    @Test
    void recordsAboveTheHighWatermarkMayDiffer() throws IOException {
        write(1, 0, 0, 5, "a");
        write(1, 0, 10, 5, "b");
        write(2, 0, 0, 5, "a");
        write(2, 0, 10, 5, "c");
        assertThat(compare(10, false)).isNull();
        assertThat(compare(20, false)).contains("orders-0", "at offset 10", "node 1 has one",
                "node 2 has one");
    }

    @Test
    void aMissingTailIsADifference() throws IOException {
        write(1, 0, 0, 5, "a");
        write(1, 0, 10, 5, "b");
        write(2, 0, 0, 5, "a");
        assertThat(compare(20, false)).contains("at offset 10", "node 2 has none");
    }

    @Test
    void replicasMayBeginWhereRetentionHasLeftThem() throws IOException {
        write(1, 0, 0, 5, "a");
        write(1, 10, 10, 5, "b");
        write(2, 10, 10, 5, "b");
        assertThat(compare(20, false)).isNull();
    }

    @Test
    void anEmptyReplicaLacksOnlyTheRecordsFromItsSegmentOn() throws IOException {
        write(1, 0, 0, 5, "a");
        Files.createFile(
                Files.createDirectory(directory.resolve("node-2")).resolve("%020d.log".formatted(10)));
        assertThat(compare(10, false)).isNull();

        write(1, 0, 10, 5, "b");
        assertThat(compare(20, false)).contains("at offset 10", "node 2 has none");
    }

    @Test
    void aFlippedBitIsReportedAsDamage() throws IOException {
        write(1, 0, 0, 5, "a");
        write(2, 0, 0, 5, "a");
        try (RandomAccessFile file = new RandomAccessFile(
                directory.resolve("node-2/%020d.log".formatted(0)).toFile(), "rw")) {
            long position = file.length() - 3;
            file.seek(position);
            int flipped = file.read() ^ 1;
            file.seek(position);
            file.write(flipped);
        }
        assertThat(compare(10, false)).contains("node 2 is damaged");
    }

    @Test
    void compactedReplicasMayLackTheirFirstSegmentsOnlyIfTheyAreTiered() throws IOException {
        write(1, 0, 0, 100, "a");
        write(1, 10, 10, 100, "b");
        write(2, 10, 10, 100, "b");
        ReplicaLogs tiered = new ReplicaLogs("orders-0", 30, true, true,
                Map.of(1, directory.resolve("node-1"), 2, directory.resolve("node-2")));
        assertThat(compare(30, true)).contains("10 keys differ");
        assertThat(ReplicaComparison.compare(tiered)).isNull();

        write(1, 10, 20, 100, "c");
        assertThat(ReplicaComparison.compare(tiered)).contains("10 keys differ");
    }

    @Test
    void compactedReplicasNeedTheSameNewestRecords() throws IOException {
        write(1, 0, 0, 10, "old");
        write(1, 0, 10, 10, "new");
        write(2, 10, 10, 10, "new");
        assertThat(compare(20, true)).isNull();
        write(2, 10, 20, 10, "newer");
        assertThat(compare(30, true)).contains("the newest records of 10 keys differ", "[20, 21");
    }
}

package io.tidemark.broker.share.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.share.partition.SourceLog.ReadResult;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.fetch.LeaderReader;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderLogBatchesTest {
    private DiskFile file;

    @BeforeEach
    void open() throws IOException {
        file = new SimulatedDisk(1).open(Path.of("/log"), Disk.Mode.APPEND);
    }

    /** Appends a batch of two records. */
    private void append(long offset, int valueBytes) throws IOException {
        SimpleRecord record = new SimpleRecord(new byte[valueBytes]);
        file.append(MemoryRecords.withRecords(offset, Compression.NONE, record, record).buffer());
    }

    private ReadResult read(long regionBytes, long firstOffset, long offsets) throws IOException {
        LogRegion region = new LogRegion(new SharedFile(file), 0, (int) regionBytes, Long.MAX_VALUE);
        return LeaderLog.firstBatches(new LeaderReader.Found(region, List.of()), firstOffset, offsets);
    }

    private static List<Long> firstOffsets(ReadResult result) {
        return ((ReadResult.Found) result).batches().stream().map(ReadBatch::first).toList();
    }

    @Test
    void findsTheBatchesOfTheWantedRecordsAndLeavesThemInTheFile() throws IOException {
        for (int offset = 0; offset < 1_000; offset += 2)
            append(offset, 500);

        ReadResult.Found found = (ReadResult.Found) read(file.size(), 1, 20);

        assertThat(found.batches()).hasSize(11);
        assertThat(found.region().position()).isZero();
        assertThat(found.region().bytes()).isEqualTo(11 * file.size() / 500);
        assertThat(firstOffsets(read(file.size(), 0, 1_000))).hasSize(500).isSorted().endsWith(998L);
    }

    @Test
    void markersAndGapsDoNotCount() throws IOException {
        file.append(MemoryRecords.withEndTransactionMarker(0, 1, 0, 7, (short) 0,
                new EndTransactionMarker(ControlRecordType.COMMIT, 0)).buffer());
        for (int offset : List.of(1, 50, 52))
            append(offset, 10);

        assertThat(firstOffsets(read(file.size(), 0, 3))).containsExactly(0L, 1L, 50L);
    }

    @Test
    void readsALargeBatchWholeAndLeavesOutAPartialOne() throws IOException {
        append(0, 40 << 10);
        append(2, 10);

        assertThat(firstOffsets(read(file.size() - 1, 0, 100))).containsExactly(0L);
    }

    @Test
    void findsNothingInLessThanAHeader() throws IOException {
        append(0, 10);

        assertThat(read(30, 0, 1)).isInstanceOf(ReadResult.Nothing.class);
    }
}

package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.LogRecovery.CheckpointedOffsets;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.replication.record.NextRecordSearch;
import io.tidemark.replication.record.NextRecordTime;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class NextRecordLookupTest {
    private static final Path DIRECTORY = Path.of("/logs/t-0");
    private static final LogConfig SMALL_SEGMENTS = LogConfig.DEFAULT
            .with(new Rolling(600, Long.MAX_VALUE, 0, 10 << 20, 100));

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final PartitionLog log = open();

    private PartitionLog open() {
        LogEnvironment environment = new LogEnvironment(disk, new SimulatedClock(), new SeededRandomness(1),
                (broken, cause) -> new IllegalStateException(broken, cause), 16);
        try {
            disk.createDirectories(DIRECTORY);
            return new LogRecovery(new SegmentFiles(DIRECTORY, environment, (_, cause) -> {
                throw new AssertionError(cause);
            }), SMALL_SEGMENTS, CheckpointedOffsets.NOTHING).open();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void append(ByteBuffer batch, AppendOrigin origin) {
        assertThat(log.append(batch, 0, origin)).isInstanceOf(Appended.class);
        log.write();
    }

    private void appendTransaction(int number, long timestampMs) {
        append(Batches.transactional(7, (short) 0, number, timestampMs, new byte[8]), AppendOrigin.CLIENT);
        appendMarker(timestampMs + 1);
    }

    private void appendMarker(long timestampMs) {
        append(Batches.marker(7, (short) 0, timestampMs, true), AppendOrigin.COORDINATOR);
    }

    private NextRecordTime from(long offset, long upTo) throws IOException {
        return new NextRecordLookup(log).from(offset, upTo);
    }

    @Test
    void theNextRecordsTimeIsThatOfItsBatchInAnySegment() throws Exception {
        for (int i = 0; i < 50; i++)
            append(Batches.ofSize(1_000 + i, 3), AppendOrigin.CLIENT);
        assertThat(log.segmentCount()).isGreaterThan(3);

        for (long first = 0; first < 150; first += 3) {
            long timestampMs = 1_000 + first / 3;
            assertThat(from(first, 150)).isEqualTo(new NextRecordTime(first, first + 3, timestampMs));
            assertThat(from(first + 2, 150)).isEqualTo(new NextRecordTime(first + 2, first + 3, timestampMs));
        }
    }

    @Test
    void aTransactionMarkerIsNoRecord() throws Exception {
        appendTransaction(0, 1_000);
        NextRecordTime atMarker = from(1, 2);
        assertThat(atMarker).isEqualTo(new NextRecordTime(1, 2, NextRecordTime.NO_RECORD));
        assertThat(atMarker.hasRecord()).isFalse();

        appendTransaction(1, 2_000);
        assertThat(from(1, 4)).isEqualTo(new NextRecordTime(1, 3, 2_000));
    }

    @Test
    void recordsThatTheConsumerMayNotReadYetAreNotFound() throws Exception {
        appendTransaction(0, 1_000);
        append(Batches.transactional(7, (short) 0, 1, 2_000, new byte[8]), AppendOrigin.CLIENT);

        assertThat(from(1, 2)).isEqualTo(new NextRecordTime(1, 2, NextRecordTime.NO_RECORD));
    }

    @Test
    void aSearchThroughManyMarkersEndsAndCanBeContinued() throws Exception {
        int markers = NextRecordSearch.MAX_SKIPPED + 10;
        for (int i = 0; i < markers; i++)
            appendMarker(1_000);
        append(Batches.ofSize(5_000, 1), AppendOrigin.CLIENT);

        NextRecordTime first = from(0, markers + 1);
        assertThat(first)
                .isEqualTo(new NextRecordTime(0, NextRecordSearch.MAX_SKIPPED, NextRecordTime.NO_RECORD));
        assertThat(from(first.to(), markers + 1).timestampMs()).isEqualTo(5_000);
    }

    @Test
    void aLogWhoseFilesAreBeingReplacedIsNotRead() throws Exception {
        append(Batches.ofSize(1_000, 1), AppendOrigin.CLIENT);
        log.hold();
        assertThat(from(0, 1)).isEqualTo(new NextRecordTime(0, 0, NextRecordTime.NO_RECORD));
        log.release();
        assertThat(from(0, 1).timestampMs()).isEqualTo(1_000);
    }
}

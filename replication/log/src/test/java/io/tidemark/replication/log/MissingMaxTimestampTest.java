package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.LogRecovery.CheckpointedOffsets;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.replication.record.AppendOutcome.Duplicate;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.TimestampedOffset;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/**
 * Batches whose headers lack the greatest timestamp, which leaders have stored without checking it, and records without
 * timestamps. The log itself accepts such batches; the code that receives them from producers corrects them.
 */
class MissingMaxTimestampTest {
    private static final Path DIRECTORY = Path.of("/logs/t-0");
    private static final long DAY_MS = 86_400_000;
    private static final LogConfig SMALL_SEGMENTS = LogConfig.DEFAULT
            .with(new Rolling(600, Long.MAX_VALUE, 0, 10 << 20, 100)).with(new Retention(DAY_MS, -1));

    private final SimulatedClock clock = new SimulatedClock();
    private final SimulatedDisk disk = new SimulatedDisk(1).withClock(clock);

    private PartitionLog open(LogConfig config, CheckpointedOffsets checkpointedOffsets) throws IOException {
        disk.createDirectories(DIRECTORY);
        return new LogRecovery(files(), config, checkpointedOffsets).open();
    }

    private SegmentFiles files() {
        LogEnvironment environment = new LogEnvironment(disk, clock, new SeededRandomness(1),
                (broken, cause) -> new IllegalStateException(broken, cause), 16);
        return new SegmentFiles(DIRECTORY, environment, (_, cause) -> {
            throw new AssertionError(cause);
        });
    }

    private static void append(PartitionLog log, ByteBuffer batch) {
        assertThat(log.append(batch, 0, AppendOrigin.CLIENT)).isInstanceOf(Appended.class);
        log.write();
    }

    /** Creates a batch of two records, 5 ms apart, whose header lacks the greatest timestamp. */
    private static ByteBuffer lacking(long firstMs) {
        return Batches.withMaxTimestamp(Batches.keyed(Compression.lz4().build(), RecordBatch.NO_PRODUCER_ID,
                0,
                false, new SimpleRecord(firstMs, new byte[8]), new SimpleRecord(firstMs + 5, new byte[8])),
                -1);
    }

    private static void retain(PartitionLog log) throws IOException {
        log.advanceHighWatermark(log.logEndOffset());
        log.flush();
        log.applyRetention().mark();
    }

    /** Rewrites the time indexes as a release did that used the headers only: without entries for such batches. */
    private void removeTimes(ByteBuffer entry) throws IOException {
        for (String name : disk.names(DIRECTORY)) {
            if (!name.endsWith(".timeindex"))
                continue;
            disk.truncateExternally(DIRECTORY.resolve(name), 0);
            try (DiskFile file = disk.open(DIRECTORY.resolve(name), Disk.Mode.APPEND)) {
                if (name.startsWith("00000000000000000000."))
                    file.append(entry);
            }
        }
    }

    @Test
    void segmentsWithSuchBatchesAreDeletedWhenTheirRecordsAreOld() throws IOException {
        PartitionLog log = open(SMALL_SEGMENTS, CheckpointedOffsets.NOTHING);
        long start = clock.wallMs();
        for (int i = 0; i < 40; i++) append(log, lacking(start + 1_000L * i));
        assertThat(log.segmentCount()).isGreaterThan(3);
        new LogClosing(log).closeCleanly();
        removeTimes(ByteBuffer.allocate(0));

        PartitionLog again = open(SMALL_SEGMENTS, new CheckpointedOffsets(0, 80, 80, true));
        clock.advanceMs(DAY_MS);
        retain(again);
        assertThat(again.logStartOffset()).isZero();
        clock.advanceMs(20_000);
        retain(again);
        assertThat(again.logStartOffset()).isBetween(20L, 40L);
        clock.advanceMs(60_000);
        retain(again);
        retain(again); // the active segment was rolled, and has to be flushed
        assertThat(again.logStartOffset()).isEqualTo(80);
    }

    @Test
    void aTimeIndexWithOnlyAnOldRecordIsCorrected() throws IOException {
        LogConfig large = LogConfig.DEFAULT.with(new Rolling(1 << 20, Long.MAX_VALUE, 0, 10 << 20, 100))
                .with(new Retention(DAY_MS, -1));
        PartitionLog log = open(large, CheckpointedOffsets.NOTHING);
        long start = clock.wallMs();
        append(log, Batches.of(start, new byte[8]));
        clock.advanceMs(DAY_MS + 1);
        for (int i = 0; i < 40; i++) append(log, lacking(clock.wallMs()));
        new LogClosing(log).closeCleanly();
        removeTimes(ByteBuffer.allocate(12).putLong(start).putInt(0).flip());

        PartitionLog again = open(large, new CheckpointedOffsets(0, 81, 81, true));
        retain(again);
        assertThat(again.logStartOffset()).isZero();
        assertThat(new TimestampLookup(again).firstAtOrAfter(start + 1))
                .isEqualTo(new TimestampedOffset(clock.wallMs(), 1, 0));
    }

    /** With many logs, a shutdown stores the active segment's timestamps; that release stored those of the headers. */
    @Test
    void timestampsStoredByTheOldReleaseAreIgnored() throws IOException {
        PartitionLog log = open(SMALL_SEGMENTS, CheckpointedOffsets.NOTHING);
        for (int i = 0; i < 3; i++) append(log, lacking(clock.wallMs()));
        ByteBuffer stored = new LogClosing(log).closeUnsynced(new TopicPartition("t", 0));
        int flagsAt = Short.BYTES + 1 + Integer.BYTES + 2 * Long.BYTES;
        int timesAt = flagsAt + 1 + 5 * Long.BYTES + Integer.BYTES + Long.BYTES + Integer.BYTES;
        assertThat(stored.getLong(timesAt)).isEqualTo(clock.wallMs());
        stored.put(flagsAt, (byte) (stored.get(flagsAt) & 3)).putLong(timesAt, -1).putLong(timesAt + 8, -1);

        PartitionLog again = Objects.requireNonNull(new ClosedLogState(stored).open(files(), SMALL_SEGMENTS));
        assertThat(new TimestampLookup(again).firstAtOrAfter(clock.wallMs() + 1))
                .isEqualTo(new TimestampedOffset(clock.wallMs() + 5, 1, 0));
    }

    @Test
    void theirRecordsAreFoundByTheirTimestamps() throws IOException {
        PartitionLog log = open(SMALL_SEGMENTS, CheckpointedOffsets.NOTHING);
        for (int i = 0; i < 40; i++) append(log, lacking(1_000 + 10L * i));
        for (int i = 0; i < 40; i++) {
            long firstMs = 1_000 + 10L * i;
            assertThat(new TimestampLookup(log).firstAtOrAfter(firstMs))
                    .isEqualTo(new TimestampedOffset(firstMs, 2L * i, 0));
            for (int ms = 1; ms <= 5; ms++)
                assertThat(new TimestampLookup(log).firstAtOrAfter(firstMs + ms))
                        .isEqualTo(new TimestampedOffset(firstMs + 5, 2L * i + 1, 0));
        }
        assertThat(new TimestampLookup(log).firstAtOrAfter(1_396)).isNull();
        assertThat(new TimestampLookup(log).ofMaxTimestamp()).isEqualTo(new TimestampedOffset(1_395, 79, 0));
    }

    @Test
    void theFirstRecordIsFoundWhereProducersWroteAtTheSameTime() throws IOException {
        PartitionLog log = open(SMALL_SEGMENTS.with(new Rolling(1 << 20, Long.MAX_VALUE, 0, 10 << 20, 100)),
                CheckpointedOffsets.NOTHING);
        for (int i = 0; i < 40; i++) append(log, lacking(1_000 + 2L * i));
        for (int ms = 1_006; ms < 1_080; ms++)
            assertThat(Objects.requireNonNull(new TimestampLookup(log).firstAtOrAfter(ms)).offset())
                    .as("%d ms", ms)
                    .isEqualTo(2L * Math.max(0, (ms - 1_005 + 1) / 2) + 1);
    }

    @Test
    void aBatchLargerThanWhatIsReadAtOnceIsSearchedToo() throws IOException {
        PartitionLog log = open(
                LogConfig.DEFAULT.with(new LogConfig.Acceptance(4 << 20, false, Long.MAX_VALUE,
                        Long.MAX_VALUE)),
                CheckpointedOffsets.NOTHING);
        append(log, Batches.of(5, new byte[2 << 20]));
        append(log, Batches.of(6, new byte[2 << 20]));
        assertThat(new TimestampLookup(log).firstAtOrAfter(6)).isEqualTo(new TimestampedOffset(6, 1, 0));
    }

    @Test
    void recordsThatCannotBeReadAreDamageAndNoFailureOfTheDisk() throws IOException {
        PartitionLog log = open(LogConfig.DEFAULT, CheckpointedOffsets.NOTHING);
        ByteBuffer batch = Batches.of(5, new byte[8]);
        append(log, Batches.withMaxTimestamp(batch.put(RecordBatch.HEADER_BYTES, (byte) 99), 5));
        assertThatThrownBy(() -> new TimestampLookup(log).firstAtOrAfter(5))
                .isInstanceOf(DamagedLogException.class)
                .hasMessageContaining("position 0");
        assertThat(log.isOffline()).isFalse();
    }

    @Test
    void withoutAnyTimestampTheLastWriteToTheFileCounts() throws IOException {
        LogConfig hourly = SMALL_SEGMENTS.with(new Rolling(1 << 20, 3_600_000, 0, 10 << 20, 100));
        PartitionLog log = open(hourly, CheckpointedOffsets.NOTHING);
        for (int i = 0; i < 4; i++) {
            append(log, Batches.of(-1, new byte[8]));
            clock.advanceMs(3_600_001);
        }
        assertThat(log.segmentCount()).isEqualTo(4);
        retain(log);
        assertThat(log.logStartOffset()).isZero();
        clock.advanceMs(DAY_MS - 3 * 3_600_000);
        retain(log);
        assertThat(log.logStartOffset()).isEqualTo(2);
    }

    @Test
    void compactionWaitsForItsLagAndComesAfterIt() throws IOException {
        long hour = 3_600_000;
        LogConfig lagging = SMALL_SEGMENTS.with(new Compaction(true, 1.0, hour, 2 * hour, DAY_MS));
        PartitionLog log = open(lagging, CheckpointedOffsets.NOTHING);
        for (int i = 0; i < 40; i++) append(log, Batches.of(-1, new byte[8]));
        log.advanceHighWatermark(40);
        log.flush();
        assertThat(log.dirtyPart()).isNull();
        clock.advanceMs(2 * hour + 1);
        assertThat(log.dirtyPart()).isNotNull();
    }

    @Test
    void aProducerExpiresByTheBrokersClockWhateverItsTimestampsAre() throws IOException {
        PartitionLog log = open(LogConfig.DEFAULT, CheckpointedOffsets.NOTHING);
        long day = LogConfig.DEFAULT.producerIdExpirationMs();
        for (long timestampMs : new long[] {-1, clock.wallMs() - 10 * day}) {
            ByteBuffer batch = MemoryRecords.withIdempotentRecords(Compression.NONE, 7, (short) 0, 0,
                    new SimpleRecord(timestampMs, new byte[8])).buffer();
            long first = log.logEndOffset();
            append(log, batch.duplicate());
            clock.advanceMs(day - 1);
            log.expireProducers();
            batch.putLong(0, 0);
            assertThat(log.append(batch, 0, AppendOrigin.CLIENT))
                    .isEqualTo(new Duplicate(first, first, timestampMs));
            clock.advanceMs(1);
            assertThat(log.expireProducers()).isEqualTo(1);
        }
    }

    @Test
    void aProducerWithoutTimestampsIsKnownAfterARestart() throws IOException {
        PartitionLog log = open(LogConfig.DEFAULT, CheckpointedOffsets.NOTHING);
        append(log, Batches.idempotent(7, (short) 0, 0, -1, new byte[8]));
        new LogClosing(log).closeCleanly();
        PartitionLog again = open(LogConfig.DEFAULT, new CheckpointedOffsets(0, 1, 1, true));
        assertThat(again.expireProducers()).isZero();
        assertThat(again.append(Batches.idempotent(7, (short) 0, 0, -1, new byte[8]), 0, AppendOrigin.CLIENT))
                .isEqualTo(new Duplicate(0, 0, -1));
        clock.advanceMs(LogConfig.DEFAULT.producerIdExpirationMs());
        assertThat(again.expireProducers()).isEqualTo(1);
    }
}

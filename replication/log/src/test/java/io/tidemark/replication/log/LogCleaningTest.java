package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.compaction.KeyOffsets;
import io.tidemark.replication.compaction.LogCleaning;
import io.tidemark.replication.compaction.LogCleaning.Stage;
import io.tidemark.replication.compaction.LogCleaningAbortedException;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.log.segment.SegmentUnits;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.BatchMemory;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRead.Nothing;
import io.tidemark.replication.record.LogRead.Records;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.TimestampedOffset;
import io.tidemark.sim.DirectBuffers;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code cleanup.policy=compact}. */
class LogCleaningTest {
    private final CompactedLog it;

    LogCleaningTest() throws LogDirectoryRefusedException {
        it = new CompactedLog();
    }

    @Test
    void theNewestRecordOfEachKeyStaysAtItsOffset() throws IOException {
        it.put("a=1", "b=1", "a=2").put("b=2").put("c=1", "a=3").roll().compact();
        assertThat(it.records()).containsExactly("3:b=2", "4:c=1", "5:a=3");
        assertThat(it.log.cleanedUpTo()).isEqualTo(7);
        assertThat(it.log.logEndOffset()).isEqualTo(8);
    }

    @Test
    void compactionsLeaveNoDirectMemoryToTheCollector() throws IOException {
        it.put("a=0").roll().compact();
        for (int i = 1; i <= 5; i++) {
            it.put("a=" + i).roll();
            long before = DirectBuffers.usedBytes();
            it.compact();
            assertThat(DirectBuffers.usedBytes()).isLessThanOrEqualTo(before);
        }
    }

    @Test
    void smallNeighboursBecomeOneSegment() throws IOException {
        for (int i = 0; i < 5; i++) it.put("a=" + i).roll();
        int before = it.log.segmentCount();
        it.compact().roll().compact();
        assertThat(before).isGreaterThan(8);
        assertThat(it.log.segmentCount()).isLessThanOrEqualTo(before / 2);
        assertThat(it.records()).containsExactly("12:a=4");
    }

    @Test
    void aTombstoneIsRetainedForItsTimeFromTheFirstCompactionOn() throws IOException {
        it.put("a=1", "b=1").put("a").roll();
        it.clock.advanceMs(10 * CompactedLog.DELETE_RETENTION_MS);
        it.compact();
        assertThat(it.records()).containsExactly("1:b=1", "2:a");
        it.clock.advanceMs(CompactedLog.DELETE_RETENTION_MS - 1);
        it.roll().compact();
        assertThat(it.records()).containsExactly("1:b=1", "2:a");
        it.clock.advanceMs(1);
        it.roll().compact();
        assertThat(it.records()).containsExactly("1:b=1");
    }

    @ParameterizedTest
    @EnumSource
    void aBatchKeepsItsCodecAndItsHeader(CompressionType type) throws IOException {
        it.put(Compression.of(type).build(), 7, 0, "a=1", "b=1", "c=1", "d=1");
        it.put(Compression.NONE, 7, 4, "b=2").roll();
        MutableRecordBatch before = it.batches().getFirst();
        it.compact();
        MutableRecordBatch after = it.batches().getFirst();
        assertThat(it.records()).containsExactly("0:a=1", "2:c=1", "3:d=1", "4:b=2");
        assertThat(after.compressionType()).isEqualTo(type);
        assertThat(after.countOrNull()).isEqualTo(3);
        assertThat(after.baseOffset()).isEqualTo(before.baseOffset());
        assertThat(after.lastOffset()).isEqualTo(before.lastOffset());
        assertThat(after.producerId()).isEqualTo(7);
        assertThat(after.baseSequence()).isEqualTo(before.baseSequence());
        assertThat(after.lastSequence()).isEqualTo(before.lastSequence());
        assertThat(after.partitionLeaderEpoch()).isEqualTo(before.partitionLeaderEpoch());
        assertThat(after.maxTimestamp()).isEqualTo(before.maxTimestamp());
    }

    /** Retention relies on the modification time for records without timestamps. */
    @Test
    void theFileKeepsTheTimeOfItsLastWrite() throws IOException {
        Path file = Path.of("/data/t-0/00000000000000000000.log");
        it.put("a=1").put("a=2").roll();
        long writtenMs = it.clock.wallMs();
        long size = it.disk.size(file);
        it.clock.advanceMs(5_000);
        it.compact();
        assertThat(it.disk.size(file)).isLessThan(size);
        assertThat(it.disk.modifiedMs(file)).isEqualTo(writtenMs);
    }

    @Test
    void aProducersLastBatchStaysWithoutRecords() throws Exception {
        it.put(Compression.NONE, 7, 0, "a=1").put(Compression.NONE, 7, 1, "a=2").put("a=3").roll().compact();
        it.restart();
        assertThat(it.records()).containsExactly("2:a=3");
        AppendOutcome next = it.log.append(
                Batches.keyed(Compression.NONE, 7, 3, false, it.records("a=4")), 0, AppendOrigin.CLIENT);
        assertThat(next).isInstanceOf(AppendOutcome.Refused.class);
        it.put(Compression.NONE, 7, 2, "a=4");
    }

    @Test
    void whatIsNotReplicatedOrNotFlushedStaysAsItIs() throws IOException {
        it.put("a=1").put("a=2");
        it.put("filler=" + "x".repeat(1_900)).put("filler=" + "x".repeat(1_900));
        assertThat(it.log.dirtyPart()).isNull();
        it.log.flush();
        assertThat(it.log.dirtyPart()).isNull();
        it.log.advanceHighWatermark(it.log.logEndOffset());
        assertThat(it.log.dirtyPart()).isNotNull();
    }

    @Test
    void aLogIsCompactedWhenEnoughOfItIsNew() throws IOException {
        it.log.reconfigure(CompactedLog.CONFIG.with(new Compaction(true, 0.5, 0, Long.MAX_VALUE, 1_000)));
        it.put("k1=" + "x".repeat(1_700)).put("k2=" + "x".repeat(1_700)).put("k3=" + "x".repeat(1_700))
                .roll();
        assertThat(Objects.requireNonNull(it.log.dirtyPart()).ratio()).isEqualTo(1);
        it.compact().put("a=1").roll();
        assertThat(it.log.dirtyPart()).isNull();
        it.log.reconfigure(CompactedLog.CONFIG.with(new Compaction(true, 0.5, 0, 5_000, 1_000)));
        it.clock.advanceMs(5_001);
        assertThat(Objects.requireNonNull(it.log.dirtyPart()).isOverdue()).isTrue();
    }

    @Test
    void aYoungRecordIsLeftAlone() throws IOException {
        it.log.reconfigure(CompactedLog.CONFIG.with(new Compaction(true, 0, 500, Long.MAX_VALUE, 1_000)));
        it.put("a=1").put("a=2").roll();
        assertThat(it.log.dirtyPart()).isNull();
        it.clock.advanceMs(500);
        assertThat(it.log.dirtyPart()).isNotNull();
    }

    @Test
    void aBackfillIsLeftAloneForTheLagFromItsArrival() throws IOException {
        SimpleRecord[] old = it.records("a=1", "a=" + "x".repeat(1_800));
        it.clock.advanceMs(10_000);
        it.append(Batches.keyed(Compression.NONE, -1, 0, false, old), AppendOrigin.CLIENT).roll();
        it.log.reconfigure(
                CompactedLog.CONFIG.with(new Compaction(true, 0, 500, Long.MAX_VALUE, 1_000, false)));
        assertThat(it.log.dirtyPart()).isNotNull();

        it.log.reconfigure(
                CompactedLog.CONFIG.with(new Compaction(true, 0, 500, Long.MAX_VALUE, 1_000, true)));
        assertThat(it.log.dirtyPart()).isNull();
        it.clock.advanceMs(500);
        assertThat(it.log.dirtyPart()).isNotNull();
    }

    @Test
    void aTableThatIsFullLeavesTheRestToTheNextCompaction() throws IOException {
        for (int i = 0; i < 30; i++) it.put("key " + i + "=old", "key " + i + "=new");
        it.roll();
        it.finish(new LogCleaning(it.log, Objects.requireNonNull(it.log.dirtyPart()),
                16 * KeyOffsets.ENTRY_BYTES));
        long first = it.log.cleanedUpTo();
        assertThat(first).isBetween(10L, 40L);
        assertThat(it.records()).contains("1:key 0=new", (first + 1) + ":key " + first / 2 + "=new",
                first + ":key " + first / 2 + "=old").doesNotContain("0:key 0=old");
        for (DirtyPart left = it.log.dirtyPart(); left != null; left = it.log.dirtyPart())
            it.finish(new LogCleaning(it.log, left, 16 * KeyOffsets.ENTRY_BYTES));
        assertThat(it.records()).hasSize(30).allMatch(record -> record.endsWith("new"));
    }

    @Test
    void aReaderOfAnOldSegmentGoesOnReadingIt() throws IOException {
        it.put("a=1").put("a=2").roll();
        LogRegion region = ((Records) it.log.read(0, 2, 1 << 20, true)).region();
        it.compact();
        ByteBuffer bytes = ByteBuffer.allocate(region.bytes());
        region.read(bytes);
        region.release();
        assertThat(new RecordBatch().wrap(bytes.flip(), 0).isIntact()).isTrue();
        assertThat(it.records()).containsExactly("1:a=2");
    }

    @Test
    void aConsumerSkipsEmptiedSegmentsAndAFollowerGetsAllBatches()
            throws IOException {
        it.put("a=1", "filler=" + "x".repeat(1_900));
        for (int i = 0; i < 3; i++) it.put("b=" + i, "filler=" + "x".repeat(1_900));
        it.put("b=3").roll().compact();
        assertThat(it.records()).containsExactly("0:a=1", "8:b=3");
        for (int offset = 2; offset <= 8; offset++)
            assertThat(firstBatch(it.log.readRecords(offset, 9, 1, true)).baseOffset()).isEqualTo(8);
        assertThat(firstBatch(it.log.read(3, 9, 1, true)).recordCount()).isZero();
        assertThat(it.log.readRecords(2, 8, 1_000, true)).isEqualTo(Nothing.AT_END);
    }

    private static RecordBatch firstBatch(LogRead read) throws IOException {
        LogRegion region = ((Records) read).region();
        ByteBuffer bytes = ByteBuffer.allocate(region.bytes());
        region.read(bytes);
        region.release();
        return new RecordBatch().wrap(bytes.flip(), 0);
    }

    @Test
    void aSearchBehindVeryManyEmptiedBatchesGoesOnInTheNextRead() throws IOException {
        int count = 2 * LogReader.MAX_EMPTIED_PIECES * SegmentUnits.EMPTIED_PIECE_BYTES
                / RecordBatch.HEADER_BYTES;
        it.log.reconfigure(LogConfig.DEFAULT);
        int next = it.put("a=1").emptied(1, count);
        it.log.appendAsFollower(Batches.placed(next, 0, 1, CompactedLog.bytes("b")));
        it.log.write();
        int reads = 1;
        while (it.log.readRecords(1, next + 1, 1_000, true) instanceof Nothing nothing) {
            assertThat(nothing).isEqualTo(Nothing.SEARCHING);
            assertThat(++reads).isLessThan(5);
        }
        assertThat(reads).isEqualTo(3);
        assertThat(firstBatch(it.log.readRecords(count / 2, next + 1, 1_000, true)).baseOffset())
                .isEqualTo(next);
    }

    @Test
    void damageFarBeforeAGapDoesNotBlockReadersAfterIt() throws Exception {
        for (int i = 0; i < 6; i++) it.put("key " + i + "=" + "x".repeat(100));
        it.put("a=1").put("b=1").put("a=2").roll().compact();
        it.store.closeCleanly(1);
        it.disk.flipBit(it.log.directory().resolve("00000000000000000000.log"), 8L * 70);
        it.restart();
        assertThat(it.log.readRecords(0, 9, 1, true)).isInstanceOf(LogRead.Damaged.class);
        assertThat(firstBatch(it.log.readRecords(6, 9, 1, true)).baseOffset()).isEqualTo(7);
    }

    @Test
    void aCancelledCompactionLeavesNothingBehind() throws IOException {
        it.put("a=1").put("a=2").roll();
        LogCleaning cleaning = new LogCleaning(it.log, Objects.requireNonNull(it.log.dirtyPart()), 1 << 20);
        while (cleaning.stage() != Stage.WRITING) CompactedLog.step(cleaning);
        assertThat(cleaning.stage().canStop()).isTrue();
        cleaning.onIo();
        cleaning.close();
        cleaning.end(null);
        assertThat(it.disk.list(it.log.directory())).noneMatch(each -> each.name().endsWith(".cleaned"));
        assertThat(it.records()).containsExactly("0:a=1", "1:a=2");
        assertThat(it.compact().records()).containsExactly("1:a=2");
    }

    @Test
    void retentionWaitsForACompactionThatRuns() throws IOException {
        it.put("a=1").roll().put("b=1").roll();
        LogCleaning cleaning = new LogCleaning(it.log, Objects.requireNonNull(it.log.dirtyPart()), 1 << 20);
        assertThat(it.log.advanceLogStartOffset(3).isEmpty()).isTrue();
        it.finish(cleaning);
        assertThat(it.records()).containsExactly("3:b=1");
    }

    @Test
    void aDamagedLogIsLeftAsItIsForAWhile() throws IOException {
        it.put("a=1").put("a=2").roll();
        it.disk.flipBit(it.log.directory().resolve("00000000000000000000.log"), 8L * 70);
        LogCleaning cleaning = new LogCleaning(it.log, Objects.requireNonNull(it.log.dirtyPart()), 1 << 20);
        assertThatThrownBy(cleaning::onIo).isInstanceOf(DamagedLogException.class)
                .matches(failure -> LogCleaning.concernsOnlyThisLog((IOException) failure));
        cleaning.close();
        cleaning.end(new IOException("damaged"));
        assertThat(it.log.dirtyPart()).isNull();
        it.clock.advanceMs(LogCleaning.RETRY_DELAY_MS);
        assertThat(it.log.dirtyPart()).isNotNull();
    }

    @Test
    void theGreatestTimestampIsOneThatARecordHas() throws IOException {
        SimpleRecord late = new SimpleRecord(it.clock.wallMs() + 10, CompactedLog.bytes("a"), new byte[1]);
        it.append(Batches.keyed(Compression.NONE, 7, 0, false, late), AppendOrigin.CLIENT);
        it.clock.advanceMs(5);
        it.put("b=1");
        it.put("a=2").roll().compact();
        TimestampedOffset newest = Objects.requireNonNull(new TimestampLookup(it.log).ofMaxTimestamp());
        assertThat(newest.offset()).isEqualTo(1);
    }

    @Test
    void aFollowerTakesGapsAndHasThemAfterACrash() throws Exception {
        for (int i = 0; i < 4; i++) it.put("a=" + i).put("b=" + i);
        it.roll().compact();
        CompactedLog follower = new CompactedLog();
        for (MutableRecordBatch each : it.batches()) {
            ByteBuffer bytes = ByteBuffer.allocateDirect(each.sizeInBytes());
            each.writeTo(bytes);
            assertThat(follower.log.appendAsFollower(bytes.flip()))
                    .isInstanceOf(AppendOutcome.Appended.class);
            follower.log.write();
            follower.restart();
            assertThat(follower.log.logEndOffset()).isEqualTo(each.nextOffset());
        }
        assertThat(follower.records()).isEqualTo(it.records());
    }

    @Test
    void aGapAtTheEndOfASegmentIsRecoveredWithoutTheTopicsSettings() throws Exception {
        String large = "x".repeat(1_800);
        it.replicate(0, "a=1").replicate(5, "b=1").replicate(6, "c=" + large).replicate(7, "d=" + large);
        it.log.flush();
        it.restart(LogConfig.DEFAULT);
        assertThat(it.log.logEndOffset()).isEqualTo(8);
    }

    @Test
    void aGapBeforeTheLastBatchIsRecoveredIfTheLogHasAnother() throws Exception {
        it.replicate(0, "a=1").replicate(5, "b=1").replicate(9, "c=1").restart(LogConfig.DEFAULT);
        assertThat(it.records()).containsExactly("0:a=1", "5:b=1", "9:c=1");
    }

    @Test
    void theOnlyGapIsRecoveredBeforeTheLastBatch() throws Exception {
        it.replicate(0, "a=0").replicate(19, "a=19").restart(LogConfig.DEFAULT);
        assertThat(it.log.logEndOffset()).isEqualTo(20);
    }

    /** Kafka and earlier releases write no marker. */
    @Test
    void aLogWithoutTheMarkerMayHaveAGapBeforeItsLastBatch() throws Exception {
        it.replicate(0, "a=0").log.flush();
        it.store.checkpoint();
        it.replicate(19, "a=19");
        LogMarker.GAPLESS.clear(it.disk, it.log.directory());
        it.restart(LogConfig.DEFAULT);
        assertThat(it.log.logEndOffset()).isEqualTo(20);
    }

    @Test
    void withoutTheMarkerTheRecoveryPointShowsADamagedBaseOffset() throws Exception {
        it.replicate(0, "a=0");
        long position = it.log.sizeInBytes();
        it.replicate(1, "a=1").log.flush();
        it.store.checkpoint();
        LogMarker.GAPLESS.clear(it.disk, it.log.directory());
        it.disk.flipBit(it.log.directory().resolve("00000000000000000000.log"), 8 * (position + 6));
        it.restart(LogConfig.DEFAULT);
        assertThat(it.log.logEndOffset()).isEqualTo(1);
    }

    @Test
    void theMarkerIsNoEvidenceOnceAnEarlierReleaseHasUsedTheDirectory() throws Exception {
        it.replicate(0, "a=0").replicate(19, "a=19");
        LogMarker.GAPLESS.set(it.disk, it.log.directory());
        new AtomicFile(it.disk, it.log.directory().resolveSibling(".tidemark_epoch"))
                .write("7 " + it.disk.bootId());
        it.restart(LogConfig.DEFAULT);
        assertThat(it.records()).containsExactly("0:a=0", "19:a=19");
    }

    @Test
    void recoveryDeletesAMarkerThatAnEarlierReleaseHasLeftInALogWithGaps() throws Exception {
        it.replicate(0, "a=0").replicate(5, "a=5").replicate(6, "b=6");
        LogMarker.GAPLESS.set(it.disk, it.log.directory());
        it.restart(LogConfig.DEFAULT);
        assertThat(it.disk.names(it.log.directory())).doesNotContain(LogMarker.GAPLESS.fileName);
    }

    @Test
    void epochsOutliveTheirFirstBatches() throws Exception {
        it.log.beginEpoch(1);
        it.put("a=1").put("a=2");
        it.log.beginEpoch(2);
        it.put("a=3").put("b=1").put("a=4").roll().compact();
        it.restart();
        assertThat(it.log.endOffsetForEpoch(1).endOffset()).isEqualTo(2);
        it.store.directories().getFirst().truncate(Map.of(it.log, 5L));
        assertThat(it.log.cleanedUpTo()).isLessThanOrEqualTo(5);
    }

    @Test
    void keysValuesAndHeadersAreNotHeldInMemory() throws IOException {
        byte[] large = new byte[8 << 20];
        Header[] headers = Collections.nCopies(200_000, new RecordHeader("", null)).toArray(Header[]::new);
        SimpleRecord newest = new SimpleRecord(1, large, large, headers);
        SimpleRecord other = new SimpleRecord(1, Arrays.copyOf(large, large.length - 1), new byte[1]);
        it.append(Batches.keyed(Compression.zstd().build(), -1, 0, false, other,
                new SimpleRecord(1, large, null), newest), AppendOrigin.CLIENT).roll();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        it.compact();

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(large.length);
        assertThat(it.batches().getFirst()).map(SimpleRecord::new).containsExactly(other, newest);
    }

    @Test
    void aSnappyBlockBeyondTheHeapIsNotDecompressed() throws IOException {
        int declared = Math.toIntExact(BatchMemory.MAX_BYTES + 1);
        ByteBuffer batch = ByteBuffer.allocate(declared / 20).put(0,
                Batches.keyed(Compression.snappy().build(), -1, 0, false, it.records("a=1")), 0,
                RecordBatch.HEADER_BYTES);
        ByteUtils.writeUnsignedVarint(declared, batch.duplicate().position(RecordBatch.HEADER_BYTES));
        batch.putInt(RecordBatch.LENGTH_AT, batch.limit() - RecordBatch.LENGTH_PREFIX_BYTES);
        new RecordBatch().wrap(batch, 0).correctProducerHeader(it.clock.wallMs());
        it.log.appendAsFollower(batch);
        it.roll();

        assertThat(new TimestampLookup(it.log).firstAtOrAfter(0)).extracting(TimestampedOffset::offset)
                .isEqualTo(0L);
        assertThatThrownBy(it::compact).isInstanceOf(LogCleaningAbortedException.class)
                .hasMessageContaining("larger heap");
    }

    @Test
    void aLookupByTimeDoesNotParseHeaders() throws IOException {
        Header[] headers = Collections.nCopies(200_000, new RecordHeader("", null)).toArray(Header[]::new);
        it.log.appendAsFollower(Batches.keyed(Compression.NONE, -1, 0, false,
                new SimpleRecord(1, new byte[1], null, headers)));
        it.roll();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        TimestampedOffset found = new TimestampLookup(it.log).firstAtOrAfter(0);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(8 << 20);
        assertThat(found).extracting(TimestampedOffset::timestampMs).isEqualTo(1L);
    }
}

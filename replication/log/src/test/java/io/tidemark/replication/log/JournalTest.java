package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.IoAction;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.directory.MetaProperties;
import io.tidemark.replication.inspect.Finding;
import io.tidemark.replication.inspect.LogTree;
import io.tidemark.replication.journal.WriterCounts;
import io.tidemark.replication.pages.CachedPages;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.pages.ReadThreads;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.sim.DiskOperation;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of the tails and the journal, one at a time. {@link JournalCrashWorld} mixes them. */
@ExtendWith(QuietLogging.class)
class JournalTest {
    private static final Path JOURNAL = JournaledNode.DATA.resolve(".tidemark_journal");
    private static final Path META = JournaledNode.DATA.resolve(MetaProperties.FILE_NAME);
    private static final Path SEGMENT = JournaledNode.DATA.resolve("t-0/00000000000000000000.log");
    private static final LogConfig SYNCED = LogConfig.DEFAULT.with(LogConfig.Flushing.ALWAYS);
    private static final String MARK = "-with-journal-do-not-edit-but-start-and-stop-the-newer-release";
    private static final int BLOCK = Disk.DIRECT_BLOCK_BYTES;
    private static final int FIRST_FRAME_AT = 2 * BLOCK;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SeededRandomness random = new SeededRandomness(1);
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private JournaledNode node = newNode();
    private final JournaledNode.OpenLog log = open(0);

    private JournaledNode newNode() {
        return new JournaledNode(scheduler, disk, random, SYNCED, SimulatedTails.TINY, 0);
    }

    /** Returns a log whose next commit goes into the journal. It has two records. */
    private JournaledNode.OpenLog open(int number) {
        JournaledNode.OpenLog opened = node.open(number, () -> {});
        node.store.recordBrokerEpoch(1);
        append(opened, 10);
        append(opened, 10);
        return opened;
    }

    private ByteBuffer append(JournaledNode.OpenLog to, int bytes) {
        ByteBuffer batch = node.shard.call(() -> to.append(bytes));
        scheduler.runForMs(0, 10_000);
        return batch;
    }

    private void appendJournaled(int records) {
        long before = node.writer().counts().journalSyncs().count();
        for (int i = 0; i < records; i++)
            append(log, 100);
        assertThat(node.writer().counts().journalSyncs().count() - before).isEqualTo(records);
        assertThat(log.log.durableOffset()).isEqualTo(log.log.logEndOffset());
    }

    private void losePower() {
        node.process.kill();
        disk.powerFailure(random);
        disk.restart();
    }

    private long endAfterStart() {
        node = newNode();
        return Objects.requireNonNull(node.store.log(JournaledNode.partition(0))).logEndOffset();
    }

    private List<Path> damageOffline() throws IOException {
        return LogTree.of(disk, JournaledNode.DATA).damage().stream().map(Finding::file).toList();
    }

    private String version() throws Exception {
        return Objects.requireNonNull(new AtomicFile(disk, META).readText(1_000)).lines()
                .filter(line -> line.startsWith("version=")).findAny().orElseThrow();
    }

    // ---- offsets

    @Test
    void aMarkerThatComesAfterTheFirstCommitIsSynced() throws Exception {
        JournaledNode.OpenLog late = node.open(1, () -> {});
        LogFlush marking = node.shard.call(() -> late.log.flushing().prepareMarker());
        append(late, 10);
        marking.run();
        assertThat(disk.snapshot(1).names(late.log.directory())).doesNotContain("synced");

        node.shard.execute(() -> late.log.flushing().completed(marking));
        scheduler.runForMs(0, 10_000);
        append(late, 10);

        assertThat(disk.snapshot(1).names(late.log.directory())).contains("synced");
    }

    @Test
    void aRecordIsReadFromMemoryThenDurableInTheJournalAndLaterInItsSegment() throws IOException {
        long size = disk.size(SEGMENT);
        ByteBuffer batch = node.shard.call(() -> log.append(100));
        assertThat(node.shard.call(() -> JournaledNode.batchAt(log.log, 2))).isEqualTo(batch);
        assertThat(log.log.safeOffset()).isEqualTo(2);

        scheduler.runForMs(0, 10_000);
        assertThat(log.log.durableOffset()).isEqualTo(3);
        assertThat(log.log.recoveryPoint()).isLessThan(3);
        assertThat(disk.size(SEGMENT)).isEqualTo(size);

        scheduler.runForMs(1_000, 10_000);
        assertThat(disk.size(SEGMENT)).isEqualTo(size + batch.remaining());
    }

    @Test
    void freshRecordsAreServedWhereThePageCacheCannotBeAsked() {
        disk.pageCache().hide();
        append(log, 100);
        scheduler.runForMs(1_000, 10_000);
        LogRead read = node.shard.call(() -> log.log.read(0, 3, BLOCK, true));
        assertThat(read).isInstanceOfSatisfying(LogRead.Records.class,
                found -> assertThat(found.region().isCachedFrom(0)).isTrue());
    }

    @Test
    void aReadFromMemoryDoesNotVouchForTheDisk() throws IOException {
        log.log.reconfigure(SYNCED.with(new LogConfig.Rolling(BLOCK, Long.MAX_VALUE, 0, 1 << 20, BLOCK)));
        append(log, 3_000);
        LogRegion held = ((LogRead.Records) node.shard.call(() -> log.log.read(0, 1, 1, true))).region();
        append(log, 3_000);
        scheduler.runForMs(1_000, 10_000);
        disk.flipBit(SEGMENT, 8 * (disk.size(SEGMENT) - 100));
        assertThat(node.shard.call(() -> JournaledNode.batchAt(log.log, 2)).remaining()).isPositive();

        scheduler.runForMs(10_000, 10_000);
        assertThat(held.isBuffered()).isFalse();
        assertThat(node.shard.call(() -> log.log.read(2, 3, 1, true))).isInstanceOf(LogRead.Damaged.class);
    }

    /** Returns the third batch as a response holds it that has waited until the batch has left the tail. */
    private LogRegion regionThatLeftTheTail() {
        LogRegion region = ((LogRead.Records) node.shard.call(() -> log.log.read(2, 3, 1, true))).region();
        assertThat(region.isBuffered()).isTrue();
        scheduler.runForMs(10_000, 10_000);
        assertThat(region.isBuffered()).isFalse();
        return region;
    }

    @Test
    void recordsThatLeaveTheTailBeforeTheyAreSentAreReadFromTheFile() throws IOException {
        ByteBuffer batch = append(log, 3_000);
        LogRegion region = regionThatLeftTheTail();

        ByteBuffer sent = ByteBuffer.allocate(region.bytes());
        region.read(sent);
        assertThat(sent.flip()).isEqualTo(batch);
    }

    /** The damage is in the base offset, which no checksum covers, or in the value. */
    @ParameterizedTest
    @ValueSource(ints = {4, 1_000})
    void recordsThatLeaveTheTailBeforeTheyAreSentAreVerified(int damagedByte) throws IOException {
        append(log, 3_000);
        LogRegion region = regionThatLeftTheTail();
        disk.flipBit(SEGMENT, 8L * (region.position() + damagedByte));

        assertThatThrownBy(() -> region.retainedSlice(0, 2_000).read(ByteBuffer.allocate(2_000)))
                .hasMessageContaining("was damaged while it waited");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsThatHaveLeftTheTailAreNotSentFromThePageCacheBeforeALoadHasVerifiedThem(boolean isDamaged)
            throws IOException {
        append(log, 3_000);
        LogRegion found = regionThatLeftTheTail();
        CachedPages pages = new CachedPages(found.openFile(), scheduler.clock(),
                new ReadThreads(node.io, node.io));
        LogRegion region = new LogRegion(new SharedFile(found.openFile(), pages), found.position(),
                found.bytes(), found.endOffset(), found.tail());
        if (isDamaged)
            disk.flipBit(SEGMENT, 8L * (region.position() + 1_000));
        pages.load(0, disk.size(SEGMENT), ByteBuffer.allocate(BLOCK));
        assertThat(region.isCachedFrom(0)).isFalse();

        region.load(0, region.bytes(), ReadPriority.LIVE, node.shard, () -> {});
        scheduler.runForMs(1_000, 10_000);
        assertThat(region.isCachedFrom(0)).isEqualTo(!isDamaged);
    }

    @Test
    void aLogThatOptsOutCountsARecordOnceTheKernelHasItAndUsesNoJournal() throws IOException {
        log.log.reconfigure(LogConfig.DEFAULT);
        append(log, 10);
        long syncs = node.writer().counts().journalSyncs().count();
        long size = disk.size(SEGMENT);
        ByteBuffer batch = node.shard.call(() -> log.append(100));
        assertThat(log.log.safeOffset()).isEqualTo(3);

        scheduler.runForMs(0, 10_000);
        assertThat(log.log.safeOffset()).isEqualTo(4);
        assertThat(disk.size(SEGMENT)).isEqualTo(size + batch.remaining());
        assertThat(node.writer().counts().journalSyncs().count()).isEqualTo(syncs);
    }

    @Test
    void anIdleDirectoryHasNoTimerAndNoMemory() {
        appendJournaled(3);
        scheduler.runUntilIdle(10_000);
        assertThat(node.writer().tailRoomBytes()).isEqualTo(SimulatedTails.TINY.memoryBytes());
    }

    // ---- the two ways

    @Test
    void manyLogsShareOneWriteOfTheJournal() {
        List<JournaledNode.OpenLog> logs = List.of(log, open(1), open(2), open(3));
        WriterCounts counts = node.writer().counts();
        long before = counts.journalSyncs().count() + counts.segmentSyncs().count();
        node.shard.run(() -> logs.forEach(each -> each.append(100)));
        scheduler.runForMs(0, 10_000);
        assertThat(logs).allMatch(each -> each.log.durableOffset() == 3);
        assertThat(counts.journalSyncs().count() + counts.segmentSyncs().count()).isEqualTo(before + 1);
    }

    @Test
    void aSaturatedDiskWritesLargeCommitsOnlyOnce() {
        List<JournaledNode.OpenLog> logs = List.of(log, open(1));
        long before = node.writer().counts().journalBytes();
        node.shard.run(() -> logs.forEach(each -> each.append(3 * BLOCK)));
        scheduler.runForMs(0, 10_000);
        assertThat(logs).allMatch(each -> each.log.durableOffset() == 3);
        assertThat(node.writer().counts().journalBytes() - before).isEqualTo(BLOCK);
        losePower();
        assertThat(endAfterStart()).isEqualTo(3);
    }

    @Test
    void anIdleLogDoesNotKeepTheJournalFromBeingRecycled() throws IOException {
        appendJournaled(1);
        JournaledNode.OpenLog busy = open(1);
        for (int i = 0; i < 200; i++)
            append(busy, 100);
        assertThat(node.writer().counts().journalBytes()).isGreaterThan(4 * disk.size(JOURNAL));
        losePower();
        assertThat(endAfterStart()).isEqualTo(3);
    }

    @Test
    void commitsAndDeletionsGoOnWhenTheDiskHasNoRoomForTheJournal() throws IOException {
        node.directory().space().reserve(Long.MAX_VALUE);
        disk.faults().limitBytes(JournaledNode.DATA, 1 << 20);
        node.directory().space().look(0);
        long before = node.writer().counts().journalBytes();
        append(log, 100);
        assertThat(log.log.durableOffset()).isEqualTo(3);

        log.log.retire();
        Objects.requireNonNull(node.store.delete(JournaledNode.partition(0), 0)).remove();
        assertThat(disk.exists(SEGMENT)).isFalse();
        assertThat(node.writer().counts().journalBytes()).isEqualTo(before);
    }

    @Test
    void writersWaitWhileTheMemoryIsFullOfUnwrittenRecords() {
        node.shard.run(() -> IntStream.range(0, 11).forEach(_ -> log.append(100_000)));
        assertThat(node.writer().bytesPerMs()).isZero();
        scheduler.runForMs(0, 10_000);
        assertThat(node.writer().bytesPerMs()).isInfinite();
    }

    @Test
    void aShardMayNotWaitForTheDisk() {
        for (IoAction each : List.<IoAction>of(() -> node.tails.syncDirectory(JournaledNode.DATA),
                () -> node.tails.open(META, Disk.Mode.APPEND),
                () -> node.tails.open(SEGMENT, Disk.Mode.APPEND).force(),
                () -> node.tails.open(SEGMENT, Disk.Mode.APPEND).truncate(0),
                () -> node.tails.delete(SEGMENT)))
            node.shard.run(() -> assertThatThrownBy(each::run).hasMessageContaining("a shard would wait"));
    }

    // ---- deleted records

    private boolean journalHas(ByteBuffer batch) throws IOException {
        ByteBuffer content = ByteBuffer.allocate((int) disk.size(JOURNAL));
        try (DiskFile file = disk.open(JOURNAL, Disk.Mode.READ)) {
            file.read(content, 0);
        }
        ByteBuffer value = batch.slice(batch.limit() - 50, 40);
        return IntStream.rangeClosed(0, content.capacity() - value.limit())
                .anyMatch(at -> content.slice(at, value.limit()).equals(value));
    }

    @Test
    void aQuietJournalErasesItsRecordsOnceTheirSegmentsAreSynced() throws IOException {
        ByteBuffer batch = append(log, 100);
        assertThat(journalHas(batch)).isTrue();

        scheduler.runUntilIdle(10_000);
        assertThat(journalHas(batch)).isFalse();
        losePower();
        assertThat(endAfterStart()).isEqualTo(3);
    }

    @Test
    void aBusyJournalErasesRecordsThatItsLargerFramesDoNotReach() throws IOException {
        List<ByteBuffer> small = IntStream.range(0, 40).mapToObj(_ -> append(log, 100)).toList();
        for (int i = 0; i < 40; i++)
            append(log, 2 * BLOCK);

        for (ByteBuffer each : small)
            assertThat(journalHas(each)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void neitherACleanStopNorAReplayLeavesRecordsInTheJournal(boolean isClean) throws IOException {
        ByteBuffer batch = append(log, 100);
        if (isClean) {
            node.store.closeCleanly(1);
            assertThat(journalHas(batch)).isFalse();
        }
        losePower();

        assertThat(endAfterStart()).isEqualTo(3);
        assertThat(journalHas(batch)).isFalse();
    }

    // ---- torn or damaged

    @Test
    void aDamagedFrameBeforeAnIntactOneIsReportedForEachLogThatHasUsedTheJournal() throws IOException {
        open(1);
        node.open(2, () -> {});
        appendJournaled(3);
        losePower();
        disk.flipBit(JOURNAL, 8L * (FIRST_FRAME_AT + 30));
        assertThat(damageOffline()).containsExactly(JOURNAL);
        node = newNode();
        assertThat(node.store.lostLogs()).containsOnly(JournaledNode.partition(0),
                JournaledNode.partition(1));
        assertThat(disk.exists(JOURNAL.resolveSibling(".tidemark_journal.damaged"))).isTrue();

        losePower();
        assertThat(newNode().store.lostLogs()).hasSize(2);
    }

    @Test
    void aBadLastFrameCountsAsTorn() throws IOException {
        appendJournaled(3);
        long lastAt = FIRST_FRAME_AT + node.writer().counts().journalBytes() - BLOCK;
        losePower();
        disk.flipBit(JOURNAL, 8 * (lastAt + 30));
        assertThat(damageOffline()).isEmpty();
        assertThat(endAfterStart()).isEqualTo(4);
        assertThat(node.store.lostLogs()).isEmpty();
    }

    @Test
    void aBadLastFrameIsALossIfTheCheckpointsShowThatItWasAcknowledged() throws IOException {
        appendJournaled(3);
        long lastAt = FIRST_FRAME_AT + node.writer().counts().journalBytes() - BLOCK;
        log.log.advanceHighWatermark(5);
        node.store.checkpoint();
        losePower();
        disk.flipBit(JOURNAL, 8 * (lastAt + 30));
        assertThat(newNode().store.lostLogs()).containsOnly(JournaledNode.partition(0));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, BLOCK})
    void oneDamagedCopyOfTheHeaderLosesNothing(int position) throws IOException {
        appendJournaled(3);
        losePower();
        disk.flipBit(JOURNAL, 8L * (position + 10));
        assertThat(endAfterStart()).isEqualTo(5);
        assertThat(node.store.lostLogs()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, FIRST_FRAME_AT + BLOCK})
    void aJournalThatIsMissingOrTruncatedIsALoss(int size) throws IOException {
        appendJournaled(3);
        losePower();
        if (size < 0)
            disk.delete(JOURNAL);
        else
            disk.truncateExternally(JOURNAL, size);
        assertThat(damageOffline()).containsExactly(JOURNAL);
        assertThat(newNode().store.lostLogs()).containsOnly(JournaledNode.partition(0));
    }

    @Test
    void aRunningNodeWhoseJournalIsDeletedSyncsItsSegmentsInstead() throws IOException {
        appendJournaled(3);
        disk.delete(JOURNAL);
        disk.syncDirectory(JournaledNode.DATA);
        scheduler.runForMs(1_000, 10_000);
        append(log, 100);
        append(log, 100);
        assertThat(log.log.durableOffset()).isEqualTo(7);

        losePower();
        assertThat(endAfterStart()).isEqualTo(7);
        assertThat(node.store.lostLogs()).isEmpty();
    }

    @Test
    void aFailedSyncOfASegmentKeepsTheJournalAndIsNeverRepeated() {
        appendJournaled(3);
        disk.faults().failNext(DiskOperation.FORCE, SEGMENT);
        JournaledNode.OpenLog busy = open(1);
        for (int i = 0; i < 200 && !busy.log.isOffline(); i++)
            append(busy, 100);
        assertThat(node.directory().failure()).isNotNull();
        long operations = disk.operationCount();
        scheduler.runUntilIdle(10_000);
        assertThat(disk.operationCount()).isEqualTo(operations);

        node.store.closeCleanly(1);
        losePower();
        assertThat(endAfterStart()).isEqualTo(5);
    }

    // ---- other programs

    @Test
    void theVersionOfTheDirectoryIsUnknownToEarlierReleasesUntilACleanStop() throws Exception {
        appendJournaled(1);
        assertThat(version()).isEqualTo("version=1" + MARK);
        Objects.requireNonNull(MetaProperties.read(disk, JournaledNode.DATA)).withDirectoryId(new Uuid(5, 5))
                .write(disk, JournaledNode.DATA);
        assertThat(version()).isEqualTo("version=1" + MARK);

        node.store.closeCleanly(1);
        losePower();
        assertThat(version()).isEqualTo("version=1");
        disk.delete(JOURNAL);
        assertThat(endAfterStart()).isEqualTo(3);
        assertThat(node.store.lostLogs()).isEmpty();
    }

    @Test
    void nothingIsReplayedOnceTheMarkWasRemovedByHand() throws Exception {
        appendJournaled(3);
        losePower();
        AtomicFile meta = new AtomicFile(disk, META);
        meta.write(Objects.requireNonNull(meta.readText(1_000)).replace(MARK, ""));
        assertThat(damageOffline()).containsExactly(JOURNAL);
        assertThat(endAfterStart()).isEqualTo(2);
        assertThat(node.store.lostLogs()).containsOnly(JournaledNode.partition(0));
    }

    @Test
    void offlineToolsSeeJournaledRecordsAndChangeNothing() throws IOException {
        appendJournaled(3);
        losePower();
        long operations = disk.operationCount();
        Disk view = LogTree.of(disk, JournaledNode.DATA).partitions().getFirst().disk();
        ByteBuffer seen = contentOf(view);
        assertThat(seen.remaining()).isGreaterThan((int) disk.size(SEGMENT));
        assertThat(disk.operationCount()).isEqualTo(operations);

        assertThat(endAfterStart()).isEqualTo(5);
        assertThat(contentOf(disk)).isEqualTo(seen);
    }

    /** Reads in pieces that end within entries. */
    private static ByteBuffer contentOf(Disk from) throws IOException {
        ByteBuffer content = ByteBuffer.allocate((int) from.size(SEGMENT));
        try (DiskFile file = from.open(SEGMENT, Disk.Mode.READ)) {
            for (int at = 0; at < content.capacity(); at += 77)
                file.read(content.limit(Math.min(at + 77, content.capacity())), at);
        }
        return content.flip();
    }
}

package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.TransactionIndex;
import io.tidemark.replication.producer.TransactionIndexSummary;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.LogRead.Records;
import io.tidemark.replication.record.LogRegion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The aborted transactions that a reader of committed records gets. */
class AbortedTransactionsTest {
    private static final long PRODUCER = 7;
    private static final int TRANSACTIONS = 1_000;

    private final CompactedLog it;
    private int sequence;

    AbortedTransactionsTest() throws LogDirectoryRefusedException {
        it = new CompactedLog();
    }

    /** Appends a record and aborts its transaction. */
    private void abort() {
        write(PRODUCER, sequence++);
        end(PRODUCER, false);
    }

    private void write(long producerId, int at) {
        it.append(Batches.keyed(Compression.NONE, producerId, at, true, it.records("a=1")),
                AppendOrigin.CLIENT);
    }

    private void end(long producerId, boolean commits) {
        it.append(Batches.marker(producerId, (short) 0, it.clock.wallMs(), commits),
                AppendOrigin.COORDINATOR);
    }

    private LogRegion region(long offset, int maxBytes) {
        LogRegion region = ((Records) it.log.readRecords(offset, it.log.logEndOffset(), maxBytes, true))
                .region();
        region.release();
        return region;
    }

    private List<Long> abortedFirstOffsets(long offset, int maxBytes) {
        return it.log.abortedTransactions(offset, region(offset, maxBytes)).stream()
                .map(AbortedTransaction::firstOffset).toList();
    }

    @Test
    void onlyTheTransactionsInTheRegionAreReturned() throws IOException {
        for (int i = 0; i < TRANSACTIONS; i++) abort();
        assertThat(it.log.segmentCount()).isGreaterThan(10);
        assertThat(abortedFirstOffsets(0, 1)).containsExactly(0L);
        assertThat(abortedFirstOffsets(4, 4 * 80)).startsWith(4L, 6L).hasSizeLessThan(4);
        long last = 2L * TRANSACTIONS - 2;
        assertThat(abortedFirstOffsets(last, 1 << 20)).containsExactly(last);
    }

    @Test
    void aTransactionThatEndsSegmentsLaterIsReturned() throws IOException {
        write(8, 0);
        for (int i = 0; i < TRANSACTIONS; i++) abort();
        end(8, false);
        assertThat(abortedFirstOffsets(0, 1)).containsExactly(0L);
        assertThat(abortedFirstOffsets(3, 1)).containsExactlyInAnyOrder(0L, 3L);
    }

    @Test
    void aCachedIndexIsNotReadAgain() throws IOException {
        it.log.reconfigure(LogConfig.DEFAULT);
        for (int i = 0; i < TRANSACTIONS; i++) abort();
        List<Long> before = abortedFirstOffsets(500, 400);
        Path index = it.log.directory().resolve("00000000000000000000.txnindex");
        assertThat(it.disk.exists(index)).isTrue();
        it.disk.delete(index);
        assertThat(abortedFirstOffsets(500, 400)).isEqualTo(before).isNotEmpty();
    }

    @Test
    void theCacheGrowsAndShrinksWithTheLog() throws Exception {
        it.log.reconfigure(LogConfig.DEFAULT);
        List<Long> all = new ArrayList<>();
        for (int i = 0; i < 3 * TransactionIndexSummary.ENTRIES_PER_BLOCK; i++) {
            all.add(it.log.logEndOffset());
            abort();
            assertThat(abortedFirstOffsets(0, 1 << 20)).isEqualTo(all);
        }
        long end = all.get(200);
        it.store.directories().getFirst().truncate(Map.of(it.log, end));
        assertThat(abortedFirstOffsets(0, 1 << 20)).isEqualTo(all.subList(0, 200));
        it.restart();
        assertThat(abortedFirstOffsets(0, 1 << 20)).isEqualTo(all.subList(0, 200));
    }

    @Test
    void aDamagedIndexIsRebuiltOnUse() throws Exception {
        it.log.reconfigure(LogConfig.DEFAULT);
        for (int i = 0; i < 10; i++) abort();
        it.log.closeFiles();
        it.disk.flipBit(it.log.directory().resolve("00000000000000000000.txnindex"), 3);
        assertThat(abortedFirstOffsets(0, 1 << 20)).hasSize(10);
        assertThat(it.log.abortedTransactions(0, 4)).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 2", "false, 0", "false, 2"})
    void theIndexOfAClosedSegmentIsRebuiltIfItLacksEntries(boolean isCleanStop, int left) throws Exception {
        for (int i = 0; i < 40; i++) abort();
        List<AbortedTransaction> before = all();
        it.log.flush();
        it.store.checkpoint();
        if (isCleanStop)
            it.store.closeCleanly(1);
        cutFirstIndexTo(left);

        it.restart();

        assertThat(all()).isEqualTo(before).hasSize(40);
    }

    @Test
    void soIsThatOfTheActiveSegmentAfterACleanStopThoughItHasGrownAgain() throws Exception {
        for (int i = 0; i < 3; i++) abort();
        it.store.closeCleanly(1);
        cutFirstIndexTo(0);
        it.restart();

        for (int i = 0; i < 4; i++) abort();

        assertThat(it.log.segmentCount()).isOne();
        assertThat(all()).hasSize(7);
    }

    @Test
    void aTruncationDoesNotHideMissingEntries() throws Exception {
        for (int i = 0; i < 5; i++) abort();
        cutFirstIndexTo(1);

        it.store.directories().getFirst().truncate(Map.of(it.log, 8L));

        assertThat(all()).hasSize(4);
    }

    @Test
    void anIndexThatIsDeletedWhileAPartOfItIsCachedIsRebuilt() throws Exception {
        it.log.reconfigure(LogConfig.DEFAULT);
        for (int i = 0; i < TRANSACTIONS; i++) abort();
        List<AbortedTransaction> before = all();

        cutFirstIndexTo(0);

        assertThat(all()).isEqualTo(before);
    }

    @Test
    void aRebuildDoesNotLoseAMarkerThatIsStaged() throws Exception {
        abort();
        cutFirstIndexTo(0);
        write(PRODUCER, sequence++);
        it.log.append(Batches.marker(PRODUCER, (short) 0, it.clock.wallMs(), false), 0,
                AppendOrigin.COORDINATOR);
        assertThat(all()).isNotEmpty();

        it.log.write();

        assertThat(all()).hasSize(2);
    }

    @Test
    void compactionDoesNotTakeAbortedRecordsForCommittedOnesWithoutTheIndex() throws Exception {
        it.put("a=committed");
        abort();
        it.roll();
        cutFirstIndexTo(0);

        it.compact();

        assertThat(it.records()).containsExactly("0:a=committed");
    }

    private List<AbortedTransaction> all() {
        return it.log.abortedTransactions(0, Long.MAX_VALUE);
    }

    /** Truncates the first segment's index like another program; deletes it if no entry is left. */
    private void cutFirstIndexTo(int entries) throws IOException {
        Path index = it.log.directory().resolve("00000000000000000000.txnindex");
        try (DiskFile file = it.disk.open(index, Disk.Mode.APPEND)) {
            file.truncate((long) entries * TransactionIndex.ENTRY_BYTES);
            file.force();
        }
        if (entries == 0)
            it.disk.delete(index);
        it.disk.syncDirectory(it.log.directory());
    }
}

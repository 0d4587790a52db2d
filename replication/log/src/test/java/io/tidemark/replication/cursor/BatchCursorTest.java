package io.tidemark.replication.cursor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Randomness;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.MemoryFile;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each log is read in all three ways: with the ranges of an index, with those of a response, and by its headers. */
class BatchCursorTest {
    private static final long ANN = 7;
    private static final long BOB = 8;

    private final List<ByteBuffer> log = new ArrayList<>();
    private final List<AbortedTransaction> index = new ArrayList<>();
    private final Map<Long, Long> firstOffsets = new HashMap<>();
    private long end;

    @Test
    void onlyTheBatchesOfTheAbortingProducerAreHidden() {
        write(ANN);
        long bobs = write(BOB);
        long plain = append(Batches.ofSize(0, 2));
        write(ANN);
        commit(BOB);
        abort(ANN);

        assertVisible(0, bobs, plain);
    }

    @Test
    void aTransactionThatBeganBeforeTheReadIsAborted() {
        write(ANN);
        long from = write(BOB);
        write(ANN);
        abort(ANN);
        commit(BOB);

        assertVisible(from, from);
    }

    @Test
    void aProducerCommitsBeforeAndAfterItsAborts() {
        long before = write(ANN);
        commit(ANN);
        write(ANN);
        abort(ANN);
        long between = write(ANN);
        commit(ANN);
        write(ANN);
        abort(ANN);
        write(ANN);
        abort(ANN);
        long after = write(ANN);
        commit(ANN);

        assertVisible(0, before, between, after);
    }

    @Test
    void aBatchOutsideOfATransactionIsNeverAborted() {
        write(ANN);
        long idempotent = append(Batches.idempotent(ANN, (short) 0, 0, 0, new byte[1]));
        abort(ANN);

        assertVisible(0, idempotent);
    }

    @Test
    void aTransactionWhoseMarkerIsBeyondTheReadIsAborted() {
        write(ANN);
        abort(ANN);
        log.removeLast();

        assertVisible(0);
    }

    @Test
    void aTransactionWhoseFirstBatchesWereCompactedAwayIsAborted() {
        write(ANN);
        write(ANN);
        abort(ANN);
        log.removeFirst();

        assertVisible(0);
    }

    @Test
    void recordsWhoseCommitMarkerWasCompactedAwayStayVisible() {
        long committed = write(ANN);
        commit(ANN);
        log.removeLast();
        write(ANN);
        abort(ANN);

        assertVisible(0, committed);
    }

    /** A mirror copies such a log if its source has compacted a marker before it was copied. */
    @Test
    void anEmptiedMarkerDoesNotEndAnAbortedTransaction() {
        write(ANN);
        append(emptied(ANN, true));
        write(ANN);
        abort(ANN);
        long committed = write(ANN);
        commit(ANN);

        assertVisible(0, committed);
    }

    @Test
    void anIndexEndsATransactionWhoseMarkerWasRemoved() {
        write(ANN);
        abort(ANN);
        log.removeLast();
        long committed = write(ANN);

        assertThat(visible(BatchCursor.of(bytesFrom(0), AbortedRanges.ofIndex(index))))
                .containsExactly(committed);
    }

    /** The compaction of remote storage removes all aborted batches, but must keep the last offset, even of a marker. */
    @Test
    void anAbortMarkerIsNotAborted() {
        write(ANN);
        abort(ANN);
        BatchCursor cursor = BatchCursor.of(bytesFrom(0), AbortedRanges.ofIndex(index));

        assertThat(cursor.next() && cursor.isAborted()).isTrue();
        assertThat(cursor.next()).isTrue();
        assertThat(cursor.isAborted()).isFalse();
        assertThat(cursor.hasVisibleRecords()).isFalse();
    }

    @Test
    void anEmptiedBatchHasNoVisibleRecords() {
        append(emptied(ANN, false));

        assertVisible(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void aReadFromAnyOffsetOfARandomLogHasExactlyItsCommittedBatches(int seed) {
        Randomness random = new SeededRandomness(seed);
        Map<Long, List<Long>> open = new TreeMap<>();
        NavigableSet<Long> committed = new TreeSet<>();
        for (int step = 0; step < 200 || !open.isEmpty(); step++) {
            long producer = random.nextInt(4);
            if (step < 200 && random.nextInt(3) > 0) {
                open.computeIfAbsent(producer, _ -> new ArrayList<>()).add(write(producer));
            } else if (open.containsKey(producer) && random.nextInt(2) == 0) {
                committed.addAll(open.remove(producer));
                commit(producer);
            } else {
                open.remove(producer);
                abort(producer);
            }
        }

        for (ByteBuffer each : log) {
            long from = each.getLong(0);
            assertVisible(from, committed.tailSet(from).toArray(Long[]::new));
        }
    }

    @Test
    void aReadThatIsCutAnywhereEndsAfterItsLastWholeBatch() {
        IntStream.range(0, 3).forEach(_ -> write(ANN));
        int size = log.getFirst().limit();
        for (int bytes = 0; bytes <= 3 * size; bytes++) {
            ByteBuffer cut = bytesFrom(0).limit(bytes);
            for (BatchCursor cursor : List.of(BatchCursor.of(cut), headers(cut, List.of()))) {
                assertThat(visible(cursor)).hasSize(bytes / size);
                assertThat(cursor.position()).isEqualTo(bytes / size * size);
                assertThat(cursor.isMalformed()).isFalse();
                assertThat(cursor.next()).isFalse();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-12, -1, 0, 48, Integer.MAX_VALUE, Integer.MIN_VALUE})
    void anImpossibleLengthEndsTheCursor(int length) {
        write(ANN);
        write(ANN);
        log.getLast().putInt(RecordBatch.LENGTH_AT, length);
        BatchCursor cursor = BatchCursor.of(bytesFrom(0));

        assertThat(visible(cursor)).containsExactly(0L);
        assertThat(cursor.isMalformed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {RecordBatch.MAGIC_AT, RecordBatch.HEADER_BYTES})
    void aBatchWithAChangedFormatOrContentIsNotIntact(int position) {
        write(ANN);
        write(ANN);
        log.getLast().put(position, (byte) 99);
        BatchCursor cursor = BatchCursor.of(bytesFrom(0));

        assertThat(cursor.next() && cursor.isIntact()).isTrue();
        assertThat(cursor.next()).isTrue();
        assertThat(cursor.isIntact()).isFalse();
    }

    @Test
    void theCursorBeginsAtThePositionOfItsBufferAndLeavesThat() {
        write(ANN);
        long second = write(ANN);
        ByteBuffer bytes = bytesFrom(0).position(log.getFirst().limit());

        assertThat(visible(BatchCursor.of(bytes))).containsExactly(second);
        assertThat(bytes.position()).isEqualTo(log.getFirst().limit());
    }

    private void assertVisible(long from, Long... baseOffsets) {
        List<AbortedTransaction> listed = index.stream().filter(each -> each.lastOffset() >= from).toList();
        FetchResponseData.PartitionData response = new FetchResponseData.PartitionData()
                .setRecords(MemoryRecords.readableRecords(bytesFrom(from)))
                .setAbortedTransactions(listed.stream().map(each -> new FetchResponseData.AbortedTransaction()
                        .setProducerId(each.producerId()).setFirstOffset(each.firstOffset())).toList());

        assertThat(visible(BatchCursor.of(bytesFrom(from), AbortedRanges.ofIndex(listed)))).as("index")
                .containsExactly(baseOffsets);
        assertThat(visible(BatchCursor.of(response))).as("response").containsExactly(baseOffsets);
        assertThat(visible(headers(bytesFrom(from), listed))).as("headers").containsExactly(baseOffsets);
    }

    private static BatchCursor headers(ByteBuffer bytes, List<AbortedTransaction> aborted) {
        return BatchCursor.ofHeaders(
                new LogRegion(new SharedFile(new MemoryFile(bytes, () -> {})), 0, bytes.limit(), 0), aborted);
    }

    private static List<Long> visible(BatchCursor cursor) {
        List<Long> baseOffsets = new ArrayList<>();
        while (cursor.next()) {
            if (cursor.hasVisibleRecords())
                baseOffsets.add(cursor.batch().baseOffset());
        }
        return baseOffsets;
    }

    private ByteBuffer bytesFrom(long offset) {
        ByteBuffer bytes = ByteBuffer.allocate(log.stream().mapToInt(ByteBuffer::limit).sum());
        log.stream().filter(each -> each.getLong(0) >= offset).forEach(each -> bytes.put(each.duplicate()));
        return bytes.flip();
    }

    /** Appends two records of a transaction, and returns the first offset. */
    private long write(long producerId) {
        firstOffsets.putIfAbsent(producerId, end);
        return append(Batches.transactional(producerId, (short) 0, 0, 0, new byte[1], new byte[1]));
    }

    private void commit(long producerId) {
        firstOffsets.remove(producerId);
        append(Batches.marker(producerId, (short) 0, 0, true));
    }

    private void abort(long producerId) {
        long marker = append(Batches.marker(producerId, (short) 0, 0, false));
        Long first = firstOffsets.remove(producerId);
        if (first != null)
            index.add(new AbortedTransaction(producerId, first, marker, 0));
    }

    private static ByteBuffer emptied(long producerId, boolean isControl) {
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
        DefaultRecordBatch.writeEmptyHeader(header, RecordBatch.MAGIC, producerId, (short) 0, -1, 0, 0, 0,
                TimestampType.CREATE_TIME, 0, true, isControl);
        return header.flip();
    }

    private long append(ByteBuffer bytes) {
        RecordBatch batch = new RecordBatch().wrap(bytes, 0);
        batch.setBaseOffset(end);
        log.add(bytes);
        end = batch.nextOffset();
        return batch.baseOffset();
    }
}

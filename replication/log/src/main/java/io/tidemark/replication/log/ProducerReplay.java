package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.producer.CompletedTransaction;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.ProducerStates;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.kafka.common.InvalidRecordException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds the producer states of a log from the newest snapshot at or below the log's end, and the headers of the
 * batches after it. Owned by the log's thread; blocks.
 */
final class ProducerReplay {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerReplay.class);

    private ProducerReplay() {}

    /** Restores the states for a log that ends at {@code end}. */
    static void restore(LogState state, long end) throws IOException {
        long from = load(state.files, state.producers, end);
        replay(state.segments, state.producers, Math.max(from, state.segments.first().baseOffset()), end);
    }

    /**
     * Restores the states and the transaction indexes of a log after a batch at {@code offset} has become readable. The
     * snapshots that were written after it lack its effects.
     */
    static void restoreAfterRepair(LogState state, long offset) throws IOException {
        new ProducerSnapshots(state.environment().disk(), state.files.directory()).deleteAbove(offset);
        state.pendingSnapshots.removeIf(snapshot -> snapshot.offset() > offset);
        for (int i = Math.max(0, state.segments.floor(offset)); i < state.segments.count(); i++)
            AbortedTransactions.rebuild(state, state.segments.get(i));
        state.producers.reset();
        restore(state, state.logEndOffset);
        state.producers.onHighWatermark(state.highWatermark);
        state.takeSnapshot(state.logEndOffset);
    }

    /** Loads the snapshot that a clean shutdown has written at the log's end; returns false if it is damaged. */
    static boolean loadAt(long end, LogState state) throws IOException {
        try {
            new ProducerSnapshots(state.environment().disk(), state.files.directory()).read(end,
                    state.producers);
            return true;
        } catch (CorruptStateFileException e) {
            return false;
        }
    }

    /** Loads the newest valid snapshot at or below {@code offset}; returns its offset, or -1. */
    static long load(SegmentFiles files, ProducerStates into, long offset) throws IOException {
        return new ProducerSnapshots(files.environment().disk(), files.directory()).loadLatest(offset, into,
                damage -> LOG.warn("Ignoring an invalid producer snapshot: {}", damage.getMessage()));
    }

    /** Updates the states with the batches from {@code from} up to {@code end}. */
    static void replay(SegmentList segments, ProducerStates into, long from, long end) throws IOException {
        for (int i = Math.max(0, segments.floor(from)); i < segments.count(); i++) {
            Segment segment = segments.get(i);
            if (segment.baseOffset() >= end)
                return;
            if (segment.writtenSize() > 0)
                replay(segment, into, from, end, _ -> {});
        }
    }

    /**
     * As {@link #replay(SegmentList, ProducerStates, long, long)}, for one segment; passes the transactions that end in
     * it to {@code onCompleted}.
     *
     * @return false if damage has ended it early
     */
    static boolean replay(Segment segment, ProducerStates into, long from, long end,
            Consumer<CompletedTransaction> onCompleted) throws IOException {
        int start;
        try {
            start = from <= segment.baseOffset() ? 0 : segment.positionOf(from);
        } catch (DamagedLogException e) {
            LOG.error("Producer states may be incomplete: {}", e.getMessage());
            return false;
        }
        BatchScanner scanner = segment.headers().seek(start);
        while (scanner.peek() == Found.BATCH) {
            RecordBatch batch = scanner.batch();
            if (batch.baseOffset() >= end)
                return true;
            if (batch.hasProducerId()) {
                if (batch.isControl() && scanner.loadWhole() == Found.DAMAGE)
                    break;
                append(scanner.batch(), segment, into, onCompleted);
            }
            scanner.advance();
        }
        if (scanner.position() < segment.writtenSize()) {
            LOG.error("Producer states may be incomplete: {}", segment.damaged(scanner, from).getMessage());
            return false;
        }
        return true;
    }

    private static void append(RecordBatch batch, Segment segment, ProducerStates into,
            Consumer<CompletedTransaction> onCompleted) {
        try {
            CompletedTransaction completed = into.append(batch);
            if (completed != null)
                onCompleted.accept(completed);
        } catch (InvalidRecordException e) {
            LOG.error("A control batch in {} is not a transaction marker: {}", segment.path(),
                    e.getMessage());
        }
    }
}

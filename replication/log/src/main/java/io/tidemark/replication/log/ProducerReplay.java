package io.tidemark.replication.log;

import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.producer.CompletedTransaction;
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

    /** Replaces {@code into} by the states before the offset {@code end}. */
    static void restore(SegmentFiles files, SegmentList segments, ProducerStates into, long end)
            throws IOException {
        long snapshot = files.producerSnapshots().loadLatest(end, into,
                damage -> LOG.warn("Ignoring an invalid producer snapshot: {}", damage.getMessage()));
        long from = Math.max(snapshot, segments.first().baseOffset());
        for (int i = segments.floor(from); i < segments.count(); i++) {
            Segment segment = segments.get(i);
            if (segment.baseOffset() >= end)
                return;
            if (segment.writtenSize() > 0)
                replay(segment, into, from, end, _ -> {});
        }
    }

    /**
     * Updates the states with the batches of a segment from {@code from} up to {@code end}; passes the transactions
     * that end in it to {@code onCompleted}.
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

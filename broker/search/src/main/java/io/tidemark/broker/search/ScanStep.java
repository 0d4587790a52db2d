package io.tidemark.broker.search;

import io.tidemark.common.port.Clock;
import io.tidemark.common.status.ScanRange;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScanResponse;
import io.tidemark.common.status.ScannedRange;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/**
 * Scans ranges until its time or its response is used up. Logs can only be read forwards, so a scan from the end reads
 * one window after the other, each larger and earlier than the last.
 */
final class ScanStep {
    static final long STEP_MS = 400;
    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    private static final int MAX_MATCHES = 5_000;
    private static final int FIRST_WINDOW_OFFSETS = 16;
    /** A window that the deadline interrupts is lost, so they stop growing at this duration. */
    private static final long MAX_WINDOW_MS = 20;
    private static final int BYTES_PER_TURN = 256 << 10;

    private final ScanRequest request;
    private final BatchSource source;
    private final RecordMatcher matcher;
    private final Clock clock;
    private final long deadlineMs;
    private final RecordBatch batch = new RecordBatch();
    private final BatchCursor record;
    private int leftBytes = MAX_RESPONSE_BYTES;
    private long bytesOfTurn;

    ScanStep(ScanRequest request, BatchSource source, RecordMatcher matcher, Clock clock, int maxBatchBytes) {
        this.request = request;
        this.source = source;
        this.matcher = matcher;
        this.clock = clock;
        deadlineMs = clock.monotonicMs() + STEP_MS;
        record = new BatchCursor(maxBatchBytes);
    }

    ScanResponse run() {
        ScanResponse.Builder response = ScanResponse.newBuilder();
        for (ScanRange range : request.getRangesList()) {
            if (range.getFrom() < 0 || range.getTo() <= range.getFrom())
                continue;
            ScannedRange.Builder result = response.addRangesBuilder().setPartition(range.getPartition());
            if (request.getNewestFirst())
                scanBackwards(range, result);
            else
                scanForwards(range, result);
            if (leftBytes <= 0 || isLate())
                break;
        }
        return response.build();
    }

    private void scanForwards(ScanRange range, ScannedRange.Builder result) {
        ScanWindow window = new ScanWindow(range.getFrom(), range.getTo(), false, leftMatches(result),
                leftBytes);
        scan(window, result, true);
        leftBytes -= window.addTo(result);
    }

    private void scanBackwards(ScanRange range, ScannedRange.Builder result) {
        result.setReached(range.getTo());
        long offsets = FIRST_WINDOW_OFFSETS;
        do {
            long startMs = clock.monotonicMs();
            long to = result.getReached();
            ScanWindow window = new ScanWindow(Math.max(range.getFrom(), to - offsets), to, true,
                    leftMatches(result), leftBytes);
            scan(window, result, to < range.getTo());
            if (window.isOpen())
                return;
            leftBytes -= window.addTo(result);
            if (clock.monotonicMs() - startMs < MAX_WINDOW_MS && offsets < Long.MAX_VALUE / 2)
                offsets *= 2;
        } while (result.getReached() > range.getFrom() && leftMatches(result) > 0 && leftBytes > 0
                && !isLate());
    }

    /** Without {@code mayStop} it ignores the deadline, so that each step makes progress. */
    private void scan(ScanWindow window, ScannedRange.Builder result, boolean mayStop) {
        do {
            long offset = window.position();
            switch (source.read(result.getPartition(), offset)) {
                case BatchSource.ReadBatches batches -> scan(window, batches, mayStop);
                case BatchSource.Unreadable(long to, String reason) -> window.skip(to, reason);
                case BatchSource.Obstacle(String reason) -> result.setObstacle(reason);
            }
            if (window.position() == offset && result.getObstacle().isEmpty())
                result.setObstacle(Errors.CORRUPT_MESSAGE.name());
        } while (window.isOpen() && result.getObstacle().isEmpty() && !(mayStop && isLate()));
    }

    private void scan(ScanWindow window, BatchSource.ReadBatches batches, boolean mayStop) {
        ByteBuffer bytes = batches.bytes();
        long start = window.position();
        for (int at = 0; window.isOpen()
                && bytes.limit() - at >= RecordBatch.HEADER_BYTES; at += batch.sizeInBytes()) {
            if (!batch.wrap(bytes, at).isIntact() || (mayStop && window.position() > start && isLate()))
                return;
            shareCore();
            window.pass(batch.baseOffset());
            try {
                if (batch.isControl() || isAborted(batches.aborted()) || scanRecords(window, mayStop))
                    window.pass(batch.nextOffset());
                else
                    return;
            } catch (IOException e) {
                window.skip(batch.nextOffset(), String.valueOf(e.getMessage()));
            }
        }
    }

    /** With all cores busy, a shard that wakes would otherwise wait for the end of this thread's time slice. */
    @SuppressWarnings("ThreadPriorityCheck") // Only latency depends on it.
    private void shareCore() {
        bytesOfTurn += batch.sizeInBytes();
        if (bytesOfTurn >= BYTES_PER_TURN) {
            bytesOfTurn = 0;
            Thread.yield();
        }
    }

    private boolean isAborted(List<AbortedTransaction> aborted) {
        return batch.isTransactional() && aborted.stream()
                .anyMatch(each -> each.producerId() == batch.producerId()
                        && each.firstOffset() <= batch.baseOffset()
                        && batch.baseOffset() <= each.lastOffset());
    }

    /** Returns whether it has reached the end of the batch. */
    private boolean scanRecords(ScanWindow window, boolean mayStop) throws IOException {
        record.open(batch);
        while (record.next()) {
            if (record.offset() < window.position())
                continue;
            window.pass(record.offset());
            if (!window.isOpen())
                return false;
            switch (matcher.test(record)) {
                case MATCH -> window.add(record.toMatch(request.getPreviewBytes()));
                case MISMATCH -> window.pass(record.offset() + 1);
                case UNDECODABLE ->
                    window.skip(record.offset() + 1, matcher.undecodableReason());
            }
            if (matcher.decodes() && mayStop && isLate())
                return false;
        }
        return true;
    }

    private int leftMatches(ScannedRange.Builder result) {
        return Math.clamp(request.getMaxMatchesPerRange(), 1, MAX_MATCHES) - result.getMatchesCount();
    }

    private boolean isLate() {
        return clock.monotonicMs() >= deadlineMs;
    }
}

package io.tidemark.broker.search;

import io.tidemark.common.port.Clock;
import io.tidemark.common.status.ScanRange;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScanResponse;
import io.tidemark.common.status.ScannedRange;
import io.tidemark.replication.cursor.AbortedRanges;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.fetch.LeaderReader.Deleted;
import io.tidemark.replication.fetch.LeaderReader.Found;
import io.tidemark.replication.fetch.LeaderReader.Pending;
import io.tidemark.replication.fetch.LeaderReader.Read;
import io.tidemark.replication.fetch.LeaderReader.Refused;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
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

    /** Finds the batches of one topic. Blocks. */
    @FunctionalInterface
    interface Source {
        Read read(int partition, long offset);
    }

    private final ScanRequest request;
    private final Source source;
    private final RecordMatcher matcher;
    private final Clock clock;
    private final long deadlineMs;
    private final int maxBatchBytes;
    private final RecordCursor record;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private int leftBytes = MAX_RESPONSE_BYTES;
    private long bytesOfTurn;

    ScanStep(ScanRequest request, Source source, RecordMatcher matcher, Clock clock, int maxBatchBytes) {
        this.request = request;
        this.source = source;
        this.matcher = matcher;
        this.clock = clock;
        this.maxBatchBytes = maxBatchBytes;
        deadlineMs = clock.monotonicMs() + STEP_MS;
        record = new RecordCursor(maxBatchBytes);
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
                case Found found -> scan(window, found, result, mayStop);
                case Deleted(long start) -> window.skip(start, "deleted meanwhile");
                case Pending(boolean isLoading) -> result.setObstacle(isLoading ? "its disk is busy"
                        : "its records are being downloaded, repaired or replicated");
                case Refused(Errors error) -> result.setObstacle(error.name());
            }
            if (window.position() == offset && result.getObstacle().isEmpty())
                result.setObstacle(Errors.CORRUPT_MESSAGE.name());
        } while (window.isOpen() && result.getObstacle().isEmpty() && !(mayStop && isLate()));
    }

    private void scan(ScanWindow window, Found found, ScannedRange.Builder result, boolean mayStop) {
        LogRegion region = found.region();
        boolean fits = region.bytes() <= maxBatchBytes;
        try {
            buffer = region.copy(buffer, fits ? region.bytes() : RecordBatch.HEADER_BYTES);
        } catch (IOException e) {
            result.setObstacle(Errors.KAFKA_STORAGE_ERROR.name());
            return;
        } finally {
            region.release();
        }
        if (fits)
            scan(window, BatchCursor.of(buffer, AbortedRanges.ofIndex(found.aborted())), mayStop);
        else
            window.skip(new RecordBatch().wrap(buffer, 0).nextOffset(),
                    "the batch has more than " + maxBatchBytes + " bytes");
    }

    private void scan(ScanWindow window, BatchCursor batches, boolean mayStop) {
        long start = window.position();
        while (window.isOpen() && batches.next() && batches.isIntact()) {
            if (mayStop && window.position() > start && isLate())
                return;
            RecordBatch batch = batches.batch();
            shareCore(batch.sizeInBytes());
            window.pass(batch.baseOffset());
            try {
                if (!batches.hasVisibleRecords() || scanRecords(window, batch, mayStop))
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
    private void shareCore(int bytes) {
        bytesOfTurn += bytes;
        if (bytesOfTurn >= BYTES_PER_TURN) {
            bytesOfTurn = 0;
            Thread.yield();
        }
    }

    /** Returns whether it has reached the end of the batch. */
    private boolean scanRecords(ScanWindow window, RecordBatch batch, boolean mayStop) throws IOException {
        record.open(batch);
        while (record.next()) {
            if (record.offset() < window.position())
                continue;
            window.pass(record.offset());
            if (!window.isOpen())
                return false;
            window.passTime(record.timestamp());
            switch (matcher.test(record)) {
                case MATCH -> window.add(record.toMatch(request));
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

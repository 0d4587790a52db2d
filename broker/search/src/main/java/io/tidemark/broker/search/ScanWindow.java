package io.tidemark.broker.search;

import io.tidemark.common.status.ScanGap;
import io.tidemark.common.status.ScanMatch;
import io.tidemark.common.status.ScannedRange;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * What a forward pass over some offsets has found. When it is full, it either closes or, to keep the newest, gives up its
 * earliest offsets. Either way it has everything between its two ends.
 */
final class ScanWindow {
    /** What a match or a gap takes of the heap beside its bytes. */
    private static final int OVERHEAD_BYTES = 100;

    private final boolean keepsNewest;
    private final int maxMatches;
    private final int maxBytes;
    private final Deque<ScanMatch> matches = new ArrayDeque<>();
    private final Deque<ScanGap> gaps = new ArrayDeque<>();
    private long from;
    private long position;
    private long to;
    private int bytes;
    private long earliestMs = Long.MAX_VALUE;
    private long latestMs = Long.MIN_VALUE;

    ScanWindow(long from, long to, boolean keepsNewest, int maxMatches, int maxBytes) {
        this.from = from;
        this.to = to;
        this.keepsNewest = keepsNewest;
        this.maxMatches = maxMatches;
        this.maxBytes = maxBytes;
        position = from;
    }

    long position() {
        return position;
    }

    boolean isOpen() {
        return position < to;
    }

    /** Notes that nothing matches before an offset. */
    void pass(long offset) {
        position = Math.clamp(offset, position, to);
    }

    /** Notes the timestamp of a record, whether or not that matches. */
    void passTime(long timestamp) {
        earliestMs = Math.min(earliestMs, timestamp);
        latestMs = Math.max(latestMs, timestamp);
    }

    void add(ScanMatch match) {
        matches.add(match);
        bytes += weight(match);
        pass(match.getOffset() + 1);
        limit();
    }

    /** Notes that the offsets before one could not be searched. */
    void skip(long offset, String reason) {
        long start = position;
        pass(offset);
        if (position == start)
            return;
        if (!gaps.isEmpty() && gaps.getLast().getTo() == start && gaps.getLast().getReason().equals(reason))
            start = gaps.removeLast().getFrom();
        else
            bytes += OVERHEAD_BYTES;
        gaps.add(ScanGap.newBuilder().setFrom(start).setTo(position).setReason(reason).build());
        limit();
    }

    private void limit() {
        if (!keepsNewest && (matches.size() == maxMatches || bytes >= maxBytes))
            to = position;
        while (keepsNewest && (matches.size() > maxMatches || bytes > maxBytes)
                && matches.size() + gaps.size() > 1) {
            if (gaps.isEmpty()
                    || (!matches.isEmpty() && matches.getFirst().getOffset() < gaps.getFirst().getFrom())) {
                from = matches.getFirst().getOffset() + 1;
                bytes -= weight(matches.removeFirst());
            } else {
                from = gaps.removeFirst().getTo();
                bytes -= OVERHEAD_BYTES;
            }
        }
    }

    private static int weight(ScanMatch match) {
        return match.getSerializedSize() + OVERHEAD_BYTES * (1 + match.getHeadersCount());
    }

    /** Adds the findings to a result, and returns their size. */
    int addTo(ScannedRange.Builder result) {
        if (keepsNewest)
            result.setReached(from).addAllMatches(matches.reversed()).addAllGaps(gaps.reversed());
        else
            result.setReached(position).addAllMatches(matches).addAllGaps(gaps);
        if (result.hasHorizonMs())
            passTime(result.getHorizonMs());
        if (earliestMs <= latestMs)
            result.setHorizonMs(keepsNewest ? latestMs : earliestMs);
        return bytes;
    }
}

package io.tidemark.common.admin.records;

import io.tidemark.common.admin.records.SearchCursor.Span;
import io.tidemark.common.status.ScanGap;
import io.tidemark.common.status.ScanMatch;
import io.tidemark.common.status.ScanRange;
import io.tidemark.common.status.ScannedRange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** One partition of a search, with the matches that have arrived and are not handed out yet. */
final class PartitionSearch {
    /** For so long the others wait for a partition that cannot be read, to keep the order. That covers a failover. */
    static final int PATIENCE_MS = 3_000;

    private final Span start;
    private final Deque<ScanMatch> matches = new ArrayDeque<>();
    private final Deque<ScanGap> gaps = new ArrayDeque<>();
    private long reached;
    private long missed;
    private String obstacle = "";
    private OptionalLong horizonMs;
    private long heldBytes;
    private boolean isFailing;
    private long failingSinceMs;
    private boolean isOverdue;

    PartitionSearch(Span start) {
        this.start = start;
        reached = start.at();
        missed = start.missed();
        horizonMs = start.horizonMs();
    }

    int partition() {
        return start.partition();
    }

    boolean isNewestFirst() {
        return start.goal() < start.at();
    }

    boolean needsStep() {
        return matches.isEmpty() && reached != start.goal();
    }

    ScanRange rest() {
        return ScanRange.newBuilder().setPartition(partition()).setFrom(Math.min(reached, start.goal()))
                .setTo(Math.max(reached, start.goal())).build();
    }

    void onScanned(ScannedRange range, long nowMs) {
        if (range.getReached() == reached) {
            onObstacle(range.getObstacle(), nowMs);
            return;
        }
        isFailing = false;
        isOverdue = false;
        reached = range.getReached();
        if (range.hasHorizonMs())
            horizonMs = OptionalLong.of(range.getHorizonMs());
        matches.addAll(range.getMatchesList());
        heldBytes += range.getMatchesList().stream().mapToLong(ScanMatch::getSerializedSize).sum();
        gaps.addAll(range.getGapsList());
    }

    void onObstacle(String reason, long nowMs) {
        obstacle = reason;
        if (!isFailing)
            failingSinceMs = nowMs;
        isFailing = true;
        isOverdue = nowMs - failingSinceMs >= PATIENCE_MS;
    }

    /** Whether its last step has made no progress. */
    boolean isFailing() {
        return isFailing;
    }

    /** Whether it has been failing for so long that the others no longer wait for it. */
    boolean isOverdue() {
        return isOverdue;
    }

    String obstacle() {
        return "Partition " + partition() + " cannot be read now: " + obstacle;
    }

    boolean hasMatch() {
        return !matches.isEmpty();
    }

    long heldBytes() {
        return heldBytes;
    }

    /** Gives up its last matches, which a later step finds again, until the rest has at most this size. */
    void holdAtMost(long maxBytes) {
        while (heldBytes > maxBytes) {
            ScanMatch last = matches.removeLast();
            heldBytes -= last.getSerializedSize();
            reached = boundBefore(last);
            horizonMs = OptionalLong.of(last.getTimestamp());
            while (!gaps.isEmpty() && !isPassed(gaps.getLast(), reached))
                gaps.removeLast();
        }
    }

    /** Orders the partitions by their next matches, as far as those are known; the lowest is the first. */
    long rank() {
        OptionalLong nextMs = nextMs();
        return nextMs.isEmpty() ? Long.MIN_VALUE : isNewestFirst() ? ~nextMs.getAsLong() : nextMs.getAsLong();
    }

    private OptionalLong nextMs() {
        return matches.isEmpty() ? horizonMs : OptionalLong.of(matches.getFirst().getTimestamp());
    }

    ConsumerRecord<byte[], byte[]> take(String topic) {
        ScanMatch match = matches.removeFirst();
        heldBytes -= match.getSerializedSize();
        return toRecord(topic, partition(), match);
    }

    static ConsumerRecord<byte[], byte[]> toRecord(String topic, int partition, ScanMatch match) {
        RecordHeaders headers = new RecordHeaders();
        match.getHeadersList().forEach(each -> headers.add(each.getName().toStringUtf8(),
                each.hasValue() ? each.getValue().toByteArray() : null));
        return new ConsumerRecord<>(topic, partition, match.getOffset(), match.getTimestamp(),
                TimestampType.CREATE_TIME, match.getKeySize(), match.getValueSize(),
                match.hasKey() ? match.getKey().toByteArray() : null,
                match.hasValue() ? match.getValue().toByteArray() : null, headers, Optional.empty());
    }

    /** Hands out the gaps that {@link #span} has passed. */
    void takeGaps(Consumer<ScanGap> action) {
        long at = span().at();
        while (!gaps.isEmpty() && isPassed(gaps.getFirst(), at)) {
            ScanGap gap = gaps.removeFirst();
            missed += gap.getTo() - gap.getFrom();
            action.accept(gap);
        }
    }

    private boolean isPassed(ScanGap gap, long at) {
        return isNewestFirst() ? gap.getFrom() >= at : gap.getTo() <= at;
    }

    private long boundBefore(ScanMatch match) {
        return match.getOffset() + (isNewestFirst() ? 1 : 0);
    }

    /** Counts as covered only what was handed out, so that a search which continues there misses nothing. */
    Span span() {
        long at = matches.isEmpty() ? reached : boundBefore(matches.getFirst());
        return new Span(partition(), start.origin(), at, start.goal(), missed,
                at == start.goal() ? OptionalLong.empty() : nextMs());
    }
}

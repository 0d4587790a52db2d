package io.tidemark.common.admin.records;

import io.tidemark.common.admin.records.SearchCursor.Span;
import io.tidemark.common.status.ScanGap;
import io.tidemark.common.status.ScanMatch;
import io.tidemark.common.status.ScanRange;
import io.tidemark.common.status.ScannedRange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** One partition of a search, with the matches that have arrived and are not handed out yet. */
final class PartitionSearch {
    private final Span start;
    private final Deque<ScanMatch> matches = new ArrayDeque<>();
    private final Deque<ScanGap> gaps = new ArrayDeque<>();
    private long reached;
    private long missed;
    private String obstacle = "";
    private int failures;

    PartitionSearch(Span start) {
        this.start = start;
        reached = start.at();
        missed = start.missed();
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

    void onScanned(ScannedRange range) {
        if (range.getReached() == reached) {
            onObstacle(range.getObstacle());
            return;
        }
        failures = 0;
        reached = range.getReached();
        matches.addAll(range.getMatchesList());
        gaps.addAll(range.getGapsList());
    }

    void onObstacle(String reason) {
        obstacle = reason;
        failures++;
    }

    /** Returns how many steps in a row have made no progress. */
    int failures() {
        return failures;
    }

    String obstacle() {
        return "Partition " + partition() + " cannot be read now: " + obstacle;
    }

    boolean hasMatch() {
        return !matches.isEmpty();
    }

    /** Orders the partitions by their next matches. */
    long rank() {
        return isNewestFirst() ? -matches.getFirst().getTimestamp() : matches.getFirst().getTimestamp();
    }

    ConsumerRecord<byte[], byte[]> take(String topic) {
        ScanMatch match = matches.removeFirst();
        RecordHeaders headers = new RecordHeaders();
        match.getHeadersList().forEach(each -> headers.add(each.getName().toStringUtf8(),
                each.hasValue() ? each.getValue().toByteArray() : null));
        return new ConsumerRecord<>(topic, partition(), match.getOffset(), match.getTimestamp(),
                TimestampType.CREATE_TIME, match.getKeySize(), match.getValueSize(),
                match.hasKey() ? match.getKey().toByteArray() : null,
                match.hasValue() ? match.getValue().toByteArray() : null, headers, Optional.empty());
    }

    /** Hands out the gaps that {@link #span} has passed. */
    void takeGaps(Consumer<ScanGap> action) {
        long at = span().at();
        while (!gaps.isEmpty()
                && (isNewestFirst() ? gaps.getFirst().getFrom() >= at : gaps.getFirst().getTo() <= at)) {
            ScanGap gap = gaps.removeFirst();
            missed += gap.getTo() - gap.getFrom();
            action.accept(gap);
        }
    }

    /** Counts as covered only what was handed out, so that a search which continues there misses nothing. */
    Span span() {
        long at = matches.isEmpty() ? reached : matches.getFirst().getOffset() + (isNewestFirst() ? 1 : 0);
        return new Span(partition(), start.origin(), at, start.goal(), missed);
    }
}

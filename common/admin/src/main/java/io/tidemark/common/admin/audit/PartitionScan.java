package io.tidemark.common.admin.audit;

import com.google.protobuf.ByteString;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.SearchCursor;
import io.tidemark.common.admin.records.SearchCursor.Span;
import io.tidemark.common.admin.records.SearchLeaders;
import io.tidemark.common.admin.records.TopicSearch;
import io.tidemark.common.audit.AuditEvent;
import io.tidemark.common.audit.AuditJson;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.status.ScanFilter;
import io.tidemark.common.status.ScanRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The search of one partition of the trail, which gives up at a deadline or without progress. */
final class PartitionScan {
    /** How long it may make no progress. That covers a failover. */
    private static final long PATIENCE_MS = 10_000;
    private static final int RECORDS_AT_ONCE = 2_000;

    private final SearchLeaders leaders;
    private final long deadlineMs;
    private final TopicSearch search;
    private final List<String> skipped = new ArrayList<>();
    /** The time of its own steps since its last progress. Another partition's slow leader must not count. */
    private long stalledMs;

    /** @param text what each record must contain, which its leader checks; may be empty */
    PartitionScan(SearchLeaders leaders, SearchCursor start, String text, long deadlineMs) {
        this.leaders = leaders;
        this.deadlineMs = deadlineMs;
        search = new TopicSearch(leaders, ScanRequest.newBuilder().setTopic(AuditTopic.NAME)
                .setFilter(ScanFilter.newBuilder().setText(ByteString.copyFromUtf8(text))).build(), start,
                skipped::add);
    }

    Span span() {
        return search.cursor().spans().getFirst();
    }

    boolean mayStep() {
        return span().left() > 0 && stalledMs < PATIENCE_MS && leaders.monotonicMs() < deadlineMs;
    }

    List<ConsumerRecord<byte[], byte[]>> step() throws CommandException {
        return step(RECORDS_AT_ONCE);
    }

    private List<ConsumerRecord<byte[], byte[]>> step(int max) throws CommandException {
        long left = span().left();
        long startMs = leaders.monotonicMs();
        List<ConsumerRecord<byte[], byte[]>> records = search.next(max, false);
        stalledMs = span().left() < left ? 0 : stalledMs + leaders.monotonicMs() - startMs;
        return records;
    }

    Optional<ConsumerRecord<byte[], byte[]>> first() throws CommandException {
        List<ConsumerRecord<byte[], byte[]>> records = List.of();
        while (records.isEmpty() && mayStep())
            records = step(1);
        return records.stream().findFirst();
    }

    /** Reads events until one is the last that is needed, and returns that; nothing if the search ends before. */
    Optional<AuditEvent> readUntil(Predicate<AuditEvent> isLast) throws CommandException {
        while (mayStep()) {
            for (ConsumerRecord<byte[], byte[]> each : step()) {
                Optional<AuditEvent> last = Optional.ofNullable(each.value()).flatMap(AuditJson::read)
                        .filter(isLast);
                if (last.isPresent())
                    return last;
            }
        }
        return Optional.empty();
    }

    /** Returns whether it has gone backwards over every record that the partition has ever had. */
    boolean hasSeenAll() {
        return span().at() == 0 && span().missed() == 0;
    }

    /** Names the first offsets that it has passed, but could not search. */
    List<String> skipped() {
        return skipped;
    }

    /** Says why it has given up. */
    String obstacle() {
        return search.obstacles().stream().findFirst().orElse("The time for the search is used up");
    }
}

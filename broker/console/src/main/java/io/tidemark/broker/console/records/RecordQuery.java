package io.tidemark.broker.console.records;

import com.google.protobuf.ByteString;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.records.SearchBounds;
import io.tidemark.common.admin.records.SearchCursor;
import io.tidemark.common.admin.records.SearchFilters;
import io.tidemark.common.admin.records.TopicSearch;
import io.tidemark.common.status.ScanFilter;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.text.TypedText;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Turns the parameters of a page into a search. */
record RecordQuery(Visit visit) {
    /** The cursor of so many fits into a URL. */
    private static final int MAX_PARTITIONS = 200;
    private static final Pattern PARTITIONS = Pattern.compile("(\\d{1,9})(?:-(\\d{1,9}))?");
    private static final Pattern INTEGER = Pattern.compile("-?\\d+");

    /** Takes the key in the format of keys, and the text in that of values if it is valid there. */
    ScanFilter filter() throws CommandException {
        ScanFilter.Builder filter = SearchFilters
                .of(given("key"), false, given("text"), given("header"), given("field")).toBuilder();
        if (filter.hasKey())
            filter.setKey(ByteString.copyFrom(keyFormat().parse(visit.text("key"))))
                    .setKeyIsBinary(keyFormat().isInteger() || keyFormat() == FieldFormat.HEX);
        FieldFormat ofValues = FieldFormat.of(visit, RecordPart.VALUE);
        if ((ofValues.isInteger() && INTEGER.matcher(visit.text("text")).matches())
                || (ofValues == FieldFormat.HEX && TypedText.asHex(visit.text("text")).isPresent()))
            filter.setText(ByteString.copyFrom(ofValues.parse(visit.text("text")))).setTextIsBinary(true);
        // Without a condition the filter stays empty, which is how browsing is recognized.
        return filter
                .setIgnoreCase(
                        visit.flag("ignore-case") && !filter.build().equals(ScanFilter.getDefaultInstance()))
                .build();
    }

    FieldFormat keyFormat() {
        return visit.flag("hex") ? FieldFormat.HEX : FieldFormat.named(visit.text("key-format"));
    }

    private @Nullable String given(String name) {
        return visit.text(name).isEmpty() ? null : visit.text(name);
    }

    TopicSearch search(SearchCursor cursor, int previewBytes, Consumer<String> notes)
            throws CommandException {
        return new TopicSearch(visit.cluster(),
                ScanRequest.newBuilder().setTopic(visit.require("topic")).setFilter(filter())
                        .setReadCommitted(!visit.flag("uncommitted")).setPreviewBytes(previewBytes)
                        .setKeepsDecodable(true).build(),
                cursor, notes);
    }

    /** Returns where the URL continues, or else the start of its range. */
    SearchCursor cursor(Consumer<String> notes) throws CommandException {
        if (visit.flag("cursor"))
            return SearchCursor.decode(visit.text("cursor"));
        return range(visit.position("from").orElse(Position.End.EARLIEST),
                visit.position("until").orElse(Position.End.LATEST), notes);
    }

    SearchCursor range(Position from, Position until, Consumer<String> notes) throws CommandException {
        TopicDescription topic = visit.cluster().topic(visit.require("topic"), AclOperation.READ);
        boolean isOldestFirst = visit.text("order").equals("oldest")
                || (!visit.flag("order") && visit.flag("from"));
        List<TopicPartition> wanted = partitions(TopicPartitions.of(topic));
        int leftOut = Math.max(0, wanted.size() - MAX_PARTITIONS);
        if (leftOut > 0)
            notes.accept("This leaves out the partitions %d-%d: name them above, or use 'tidemark search'"
                    .formatted(wanted.get(MAX_PARTITIONS).partition(), wanted.getLast().partition()));
        SearchCursor start = new SearchBounds(from, until, !isOldestFirst,
                visit.flag("uncommitted") ? IsolationLevel.READ_UNCOMMITTED : IsolationLevel.READ_COMMITTED)
                .resolve(visit.cluster(), topic, wanted.subList(0, wanted.size() - leftOut), notes);
        return new SearchCursor(start.topicId(), start.spans(), start.unavailable() + leftOut);
    }

    private List<TopicPartition> partitions(List<TopicPartition> all)
            throws CommandException {
        Matcher range = PARTITIONS
                .matcher(visit.flag("partition") ? visit.text("partition").strip() : "0-" + (all.size() - 1));
        int first = range.matches() ? Integer.parseInt(range.group(1)) : all.size();
        int last = range.matches() && range.group(2) != null ? Integer.parseInt(range.group(2)) : first;
        if (first > last || last >= all.size())
            throw new CommandException("Name a partition, or a range within 0-" + (all.size() - 1));
        return all.subList(first, last + 1);
    }

}

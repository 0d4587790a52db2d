package io.tidemark.broker.console.records;

import io.tidemark.broker.console.records.RecordTexts.RecordText;
import io.tidemark.broker.console.web.Formats;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.PagePart;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.records.SearchCursor;
import io.tidemark.common.admin.records.SearchCursor.Span;
import io.tidemark.common.admin.records.TopicSearch;
import io.tidemark.common.status.ScanFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** Lists the records that match a query, a step at a time. */
public final class RecordListPages {
    /** How long a call goes on with further steps. A search shows its progress instead. */
    private static final int BROWSE_MS = 3_000;
    private static final int SEARCH_MS = 200;

    public record RecordList(String topic, Href query, FieldFormat keyFormat, FieldFormat valueFormat,
            View rows) implements View {
        public String parameter(String name) {
            return query.parameters().getOrDefault(name, "");
        }

        /** Whether the query uses one of the fields that a phone hides at first. */
        public boolean hasOptions() {
            return Stream
                    .of("header", "field", "from", "until", "partition", "order", "key-format", "format",
                            "uncommitted")
                    .anyMatch(each -> !parameter(each).isEmpty());
        }
    }

    /**
     * The rows of one call.
     *
     * @param shown how many the page has with them
     */
    public record RecordRows(List<RecordText> records, List<String> notes, List<String> obstacles,
            SearchCursor cursor, Href query, int shown, boolean isStopped) implements View {
        public boolean isRunning() {
            return !isStopped && cursor.left() > 0 && shown < Paged.ROWS;
        }

        /** Returns the page of a record, in the formats of the list. */
        public Href details(RecordText record) {
            Href page = record.at("record");
            for (String name : List.of("format", "key-format")) {
                if (query.parameters().containsKey(name))
                    page = page.with(name, query.parameters().get(name));
            }
            return page;
        }

        public Href at(String route) {
            return new Href(route, query.parameters()).with("cursor", cursor.encode());
        }
    }

    public record TailRows(RecordRows rows) implements View {}

    public record QueryFailure(String message) implements View {}

    private RecordListPages() {}

    public static void addTo(Routes routes) {
        routes.page("records", RecordListPages::page);
        routes.page("records-more", visit -> new PagePart(rows(visit)));
        routes.page("records-export", visit -> new RecordExport(visit).ofSearch());
    }

    /** A mistake in the query leaves the form on the page. */
    private static PageResult page(Visit visit) throws CommandException {
        View rows;
        try {
            rows = rows(visit);
        } catch (CommandException e) {
            if (e.getCause() instanceof KafkaException)
                throw e;
            rows = new QueryFailure(String.valueOf(e.getMessage()));
        }
        return new FullPage(MenuItem.TOPICS, visit.require("topic"),
                new RecordList(visit.require("topic"), visit.here(), new RecordQuery(visit).keyFormat(),
                        FieldFormat.of(visit, RecordPart.VALUE), rows));
    }

    private static View rows(Visit visit) throws CommandException {
        List<String> notes = new ArrayList<>();
        return visit.flag("tail") ? tail(visit)
                : read(visit, new RecordQuery(visit).cursor(notes::add), notes);
    }

    /** Reads from the present ends back to those of the last call. */
    private static View tail(Visit visit) throws CommandException {
        List<String> problems = new ArrayList<>();
        SearchCursor ends = new RecordQuery(visit).range(Position.End.LATEST, Position.End.LATEST,
                problems::add);
        SearchCursor last = visit.flag("cursor") ? SearchCursor.decode(visit.text("cursor")) : ends;
        if (!last.topicId().equals(ends.topicId()))
            throw new CommandException("The topic has been created again; reload the page");
        Map<Integer, Span> spans = new TreeMap<>();
        for (Span each : last.spans())
            spans.put(each.partition(), Span.of(each.partition(), each.origin(), each.origin()));
        for (Span each : visit.flag("stopped") ? List.<Span>of() : ends.spans())
            spans.merge(each.partition(), each, (before, now) -> Span.of(now.partition(), now.origin(),
                    Math.min(before.origin(), now.origin())));
        RecordRows rows = read(visit, new SearchCursor(ends.topicId(), List.copyOf(spans.values()), 0),
                new ArrayList<>());
        rows.obstacles().addAll(problems);
        if (rows.cursor().left() > 0)
            rows.notes()
                    .add("The tail has left out " + Formats.count(rows.cursor().left(), "offset") + " here");
        if (spans.size() > last.spans().size())
            rows.notes().add("The tail includes more partitions from here on, without their earlier records");
        return new TailRows(rows);
    }

    private static RecordRows read(Visit visit, SearchCursor cursor, List<String> notes)
            throws CommandException {
        RecordQuery query = new RecordQuery(visit);
        boolean isBrowsing = query.filter().equals(ScanFilter.getDefaultInstance());
        boolean isTail = visit.flag("tail");
        boolean isStopped = visit.flag("stopped");
        int before = visit.number("shown", 0, Paged.ROWS).orElse(0L).intValue();
        TopicSearch search = query.search(cursor, FieldText.LISTED_BYTES, notes::add);
        RecordTexts texts = new RecordTexts(visit);
        List<RecordText> records = new ArrayList<>();
        long deadlineMs = visit.clock().monotonicMs() + (isBrowsing ? BROWSE_MS : SEARCH_MS);
        for (boolean goesOn = !isStopped; goesOn && before + records.size() < Paged.ROWS
                && search.cursor().left() > 0;) {
            // A tail does not come back for the rest, so its last step takes what there is, in any order.
            boolean isLastOfTail = isTail && visit.clock().monotonicMs() >= deadlineMs;
            int room = Paged.ROWS - before - records.size();
            // The next call scans again for matches that have not had their turn, so rare ones are taken singly.
            int wanted = isBrowsing || isTail ? room : Math.min(room, 1 + records.size());
            search.next(wanted, !isLastOfTail).forEach(each -> records.add(texts.forList(each)));
            goesOn = isTail ? !isLastOfTail : visit.clock().monotonicMs() < deadlineMs || search.isWaiting();
        }
        return new RecordRows(records, notes, new ArrayList<>(search.obstacles()), search.cursor(),
                visit.here().without("shown").without("stopped"), before + records.size(), isStopped);
    }
}

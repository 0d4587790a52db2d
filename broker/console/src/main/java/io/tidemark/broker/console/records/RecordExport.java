package io.tidemark.broker.console.records;

import io.tidemark.broker.console.records.RecordTexts.RecordText;
import io.tidemark.broker.console.web.Formats;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.Attachment;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.RecordJson;
import io.tidemark.common.admin.records.SearchCursor;
import io.tidemark.common.admin.records.TopicSearch;
import io.tidemark.common.admin.text.Csv;
import io.tidemark.common.admin.text.JsonLines;
import java.io.StringWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Writes records to a file of JSON lines or CSV. A file that lacks some of them says so in its name. */
public final class RecordExport {
    static final int MAX_CHARS = 4 << 20;
    private static final int TIMEOUT_MS = 40_000;
    private static final int RECORDS_AT_ONCE = 1_000;

    /** Asks before an export that has skipped more than the pages have. */
    public record IncompleteExport(String topic, String coverage, List<String> skipped,
            Href anyway) implements View {}

    private final Visit visit;
    private final boolean isCsv;
    private final RecordTexts texts;
    private final StringWriter file = new StringWriter();
    private final JsonLines lines = new JsonLines(file);

    RecordExport(Visit visit) {
        this.visit = visit;
        isCsv = visit.text("as").equals("csv");
        texts = new RecordTexts(visit);
        if (isCsv)
            file.write(Csv.BYTE_ORDER_MARK
                    + "partition,offset,timestamp,key,value,headers,key format,value format\r\n");
    }

    /**
     * Searches the range of a cursor again, oldest first in each partition. With the parameter {@code covered}, that is
     * only the part that the pages have covered.
     */
    PageResult ofSearch() throws CommandException {
        SearchCursor shown = SearchCursor.decode(visit.require("cursor"));
        boolean isPart = visit.flag("covered") && shown.left() > 0;
        List<String> skipped = new ArrayList<>();
        TopicSearch search = new RecordQuery(visit).search(isPart ? shown.coveredRange() : shown.wholeRange(),
                0,
                skipped::add);
        addAll(search);
        if (search.cursor().missed() > shown.missed() && !visit.flag("incomplete"))
            return new FullPage(MenuItem.TOPICS, "Export", new IncompleteExport(visit.require("topic"),
                    search.cursor().summary(), skipped, visit.here().with("incomplete", "on")));
        return finish(isPart || !search.cursor().isComplete() ? "-incomplete" : "");
    }

    private void addAll(TopicSearch search) throws CommandException {
        long deadlineMs = visit.clock().monotonicMs() + TIMEOUT_MS;
        while (search.cursor().left() > 0) {
            if (visit.clock().monotonicMs() > deadlineMs)
                throw search.obstacles().isEmpty()
                        ? tooMuch("takes more than " + Formats.duration(TIMEOUT_MS))
                        : new CommandException(
                                "Nothing was exported. " + String.join(". ", search.obstacles()));
            for (ConsumerRecord<byte[], byte[]> each : search.next(RECORDS_AT_ONCE, false))
                add(each);
        }
    }

    RecordExport add(ConsumerRecord<byte[], byte[]> record) throws CommandException {
        if (file.getBuffer().length() + size(record) > MAX_CHARS)
            throw tooMuch("is larger than " + Formats.bytes(MAX_CHARS));
        if (isCsv)
            addRow(texts.of(record));
        else
            lines.write(RecordJson.of(record));
        return this;
    }

    static long size(ConsumerRecord<byte[], byte[]> record) {
        return (long) record.serializedKeySize() + record.serializedValueSize()
                + Stream.of(record.headers().toArray()).mapToLong(
                        each -> each.key().length() + (each.value() == null ? 0 : each.value().length)).sum();
    }

    private void addRow(RecordText record) {
        String headers = record.headers().stream()
                .map(each -> each.name() + (each.value().size() < 0 ? "" : "=" + each.value().text()))
                .collect(Collectors.joining("\n"));
        file.write(String.join(",", Integer.toString(record.partition()), Long.toString(record.offset()),
                Csv.quote(Instant.ofEpochMilli(record.timestamp()).toString()),
                cell(record.key()), cell(record.value()), Csv.quote(headers), record.key().format(),
                record.value().format()) + "\r\n");
    }

    private static String cell(FieldText field) {
        return field.size() < 0 ? "" : Csv.quote(field.text());
    }

    /** @param suffix follows the topic in the name of the file */
    Attachment finish(String suffix) {
        return Attachment.ofRows(visit.text("topic") + suffix, isCsv, file.toString());
    }

    private static CommandException tooMuch(String reason) {
        return new CommandException("The export " + reason
                + "; narrow the range, export only the pages so far,"
                + " or use 'tidemark search --json' or 'tidemark consume --json'");
    }
}

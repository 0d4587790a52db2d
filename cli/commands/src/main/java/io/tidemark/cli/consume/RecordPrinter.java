package io.tidemark.cli.consume;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.RecordJson;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Prints records to stdout. */
public interface RecordPrinter {
    /** Prints a record, or nothing of it if it fails. */
    void print(ConsumerRecord<byte[], byte[]> record) throws CommandException;

    /** Prints each value on a line, optionally after the headers and the key, with tabs between them. */
    static RecordPrinter text(PrintWriter out, boolean withKeys, boolean withHeaders) {
        return utf8(bytes -> out.print(text(bytes)), withKeys, withHeaders);
    }

    /** Passes on the same lines in pieces, which are not decoded and may have bytes that are not UTF-8. */
    static RecordPrinter utf8(Consumer<byte[]> out, boolean withKeys, boolean withHeaders) {
        byte[] missing = text(null).getBytes(StandardCharsets.UTF_8);
        byte[] tab = {'\t'};
        byte[] newline = {'\n'};
        return record -> {
            if (withHeaders)
                out.accept(headers(record).getBytes(StandardCharsets.UTF_8));
            if (withKeys) {
                out.accept(Objects.requireNonNullElse(record.key(), missing));
                out.accept(tab);
            }
            out.accept(Objects.requireNonNullElse(record.value(), missing));
            out.accept(newline);
        };
    }

    /** Prints each record as a JSON object on a line. */
    static RecordPrinter json(PrintWriter out) {
        return json(new JsonLines(out)::write);
    }

    /** Passes on what {@link JsonLines} would write of each record. */
    static RecordPrinter json(Consumer<Record> lines) {
        return record -> lines.accept(RecordJson.of(record));
    }

    /** Returns the headers and a tab. One whose value is null has only its name. */
    static String headers(ConsumerRecord<byte[], byte[]> record) {
        return Stream.of(record.headers().toArray())
                .map(each -> ConsoleText
                        .sanitize(each.key() + (each.value() == null ? "" : "=" + text(each.value()))))
                .collect(Collectors.joining(",", "", "\t"));
    }

    /** Returns a key or value as text. */
    static String text(byte @Nullable [] bytes) {
        return bytes == null ? "null" : new String(bytes, StandardCharsets.UTF_8);
    }
}

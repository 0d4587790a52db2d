package io.tidemark.cli.kafka;

import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A table with the layout of Kafka's tools, which scripts split at blanks: every column is aligned to the left and has
 * a minimum width, and a missing value is a minus sign.
 *
 * @param <R> what a row shows
 */
public final class KafkaTable<R> {
    private static final String MISSING = "-";

    private record Column<R>(String heading, int minWidth, Function<R, @Nullable Object> value) {
        String cell(R row) {
            Object cell = value.apply(row);
            return cell == null ? MISSING : ConsoleText.sanitize(cell.toString());
        }
    }

    private final List<Column<R>> columns = new ArrayList<>();

    /** Adds a column; returns this table. */
    public KafkaTable<R> column(String heading, int minWidth, Function<R, @Nullable Object> value) {
        columns.add(new Column<>(heading, minWidth, value));
        return this;
    }

    /** Prints the headings and the rows. */
    public void print(PrintWriter out, Collection<R> rows) {
        List<StringBuilder> lines = new ArrayList<>();
        for (int line = 0; line <= rows.size(); line++)
            lines.add(new StringBuilder());
        for (Column<R> column : columns) {
            List<String> cells = new ArrayList<>(List.of(column.heading()));
            rows.forEach(row -> cells.add(column.cell(row)));
            int width = cells.stream().mapToInt(String::length).reduce(column.minWidth(), Math::max);
            for (int line = 0; line < cells.size(); line++) {
                String cell = cells.get(line);
                lines.get(line).append(cell).repeat(' ', width - cell.length() + 1);
            }
        }
        lines.forEach(line -> out.println(line.toString().stripTrailing()));
    }
}

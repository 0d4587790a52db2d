package io.tidemark.common.admin.text;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A text table with numbers aligned to the right and text to the left. Empty columns are omitted. */
public final class Table {
    private static final String GAP = "  ";

    private final List<String> headings;
    private final List<List<String>> rows = new ArrayList<>();
    private final boolean[] isNumber;

    public Table(String... headings) {
        this.headings = List.of(headings);
        this.isNumber = new boolean[headings.length];
    }

    /** Adds a row with a cell for each heading; null is an empty one. */
    public void row(@Nullable Object... cells) {
        if (cells.length != headings.size())
            throw new IllegalArgumentException(cells.length + " cells under " + headings);
        List<String> row = new ArrayList<>();
        for (int column = 0; column < cells.length; column++) {
            Object cell = cells[column];
            isNumber[column] |= cell instanceof Number;
            row.add(cell == null ? "" : ConsoleText.sanitize(cell.toString()));
        }
        rows.add(row);
    }

    /** Prints the headings and all rows, indented; prints nothing if there are no rows. */
    public void print(PrintWriter out, String indentation) {
        List<Integer> shown = IntStream.range(0, headings.size())
                .filter(column -> rows.stream().anyMatch(row -> !row.get(column).isEmpty())).boxed().toList();
        if (shown.isEmpty())
            return;
        int[] widths = IntStream.range(0, headings.size()).map(this::width).toArray();
        out.println(indentation + line(headings, shown, widths));
        rows.forEach(row -> out.println(indentation + line(row, shown, widths)));
    }

    private String line(List<String> cells, List<Integer> shown, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column : shown) {
            String cell = cells.get(column);
            String space = " ".repeat(widths[column] - cell.length());
            line.append(line.isEmpty() ? "" : GAP).append(isNumber[column] ? space + cell : cell + space);
        }
        return line.toString().stripTrailing();
    }

    private int width(int column) {
        return Math.max(headings.get(column).length(),
                rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0));
    }
}

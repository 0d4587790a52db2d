package io.tidemark.cli.groups;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Splits CSV into cells, with the separator that a spreadsheet has chosen. No cell spans lines. */
final class CsvRows {
    private static final String SEPARATORS = ",;\t|";
    private static final String QUOTE = "\"";

    private CsvRows() {}

    /** Formats a line without its end. Values are quoted where they contain separators, blanks or quotes. */
    static String line(List<String> values) {
        return values.stream().map(
                each -> each.matches("[^\",;|\\s]*") ? each : QUOTE + each.replace(QUOTE, "\"\"") + QUOTE)
                .collect(Collectors.joining(","));
    }

    /** Returns the first separator with which a line has the expected form. */
    static Optional<Character> separator(String line, Predicate<List<String>> isExpected) {
        return SEPARATORS.chars().mapToObj(each -> (char) each)
                .filter(each -> isExpected.test(cells(line, each))).findFirst();
    }

    /** Returns the cells without their quotes and the blanks outside of those, and without empty cells at the end. */
    static List<String> cells(String line, char separator) {
        List<String> cells = new ArrayList<>();
        boolean isQuoted = false;
        int from = 0;
        for (int at = 0; at < line.length(); at++) {
            isQuoted ^= line.charAt(at) == '"';
            if (line.charAt(at) == separator && !isQuoted) {
                cells.add(unquote(line.substring(from, at)));
                from = at + 1;
            }
        }
        cells.add(unquote(line.substring(from)));
        while (!cells.isEmpty() && cells.getLast().isEmpty())
            cells.removeLast();
        return cells;
    }

    private static String unquote(String cell) {
        String text = cell.replaceAll("^\\h++|(?<!\\h)\\h++$", "");
        return text.length() > 1 && text.startsWith(QUOTE) && text.endsWith(QUOTE)
                ? text.substring(1, text.length() - 1).replace("\"\"", QUOTE) : text;
    }
}

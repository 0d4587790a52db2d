package io.tidemark.cli.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.Printable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/**
 * Offsets as CSV. Kafka's tool writes lines of topic, partition and offset, after the group's name if there are several
 * groups. A spreadsheet may add a header, which then says where these columns are, and lines above it.
 */
public final class OffsetsCsv {
    private static final int MAX_LINE_CHARS = 1 << 16;
    private static final int MAX_LINES_ABOVE_HEADER = 20;
    private static final int MAX_QUOTED_CHARS = 40;
    private static final int NONE = -1;
    private static final String SEPARATORS = ",;\t|";
    private static final String QUOTE = "\"";

    /** The names of the column of offsets; of several in a header, the earliest of these counts. */
    private static final List<String> OFFSET_NAMES = List.of("newoffset", "offset", "currentoffset");

    /** An empty row, a comment, or the line with which Excel names the separator. */
    private static final Pattern NO_DATA = Pattern.compile("[\\h,;|\"]*+|#[^,;|\\t]*+|\"?sep=.\"?");

    /** Decimals of zero, as in 42.0, but not three of them: 1.000 is 1 in one country and 1000 in another. */
    private static final Pattern PLAIN = Pattern.compile("([-+]?\\d++)(?:[.,]00?)?");
    private static final Pattern GROUPED = Pattern
            .compile("(?!\\d++[.,]000$)[1-9]\\d{0,2}([.,'\u2019\\h])\\d{3}(?:\\1\\d{3}){0,5}");

    /** The positions of the cells in a row; {@code group} may be {@link #NONE}. */
    private record CsvColumns(int group, int topic, int partition, int offset, int count) {
        static final CsvColumns OF_ONE_GROUP = new CsvColumns(NONE, 0, 1, 2, 3);
        static final CsvColumns OF_SEVERAL_GROUPS = new CsvColumns(0, 1, 2, 3, 4);

        boolean fit(List<String> cells) {
            return cells.size() <= count
                    && IntStream.of(group, topic, partition, offset).allMatch(each -> each < cells.size());
        }

        static Optional<CsvColumns> ofHeader(List<String> cells) {
            List<String> names = cells.stream()
                    .map(each -> each.toLowerCase(Locale.ROOT).replaceAll("[-_#\\h]", "")).toList();
            int group = Math.max(names.indexOf("group"), names.indexOf("groupid"));
            return OFFSET_NAMES.stream().filter(names::contains).findFirst()
                    .map(offset -> new CsvColumns(group, names.indexOf("topic"), names.indexOf("partition"),
                            names.indexOf(offset), names.size()))
                    .filter(each -> each.topic != NONE && each.partition != NONE);
        }
    }

    private final String defaultGroup;
    private final Map<String, Map<TopicPartition, Long>> offsets = new HashMap<>();
    private @Nullable CsvColumns header;
    private @Nullable Character separator;
    private int number;

    private OffsetsCsv(String defaultGroup) {
        this.defaultGroup = defaultGroup;
    }

    /** Formats a line without its end. Values are quoted where they contain separators, blanks or quotes. */
    public static String line(List<String> values) {
        return values.stream().map(
                each -> each.matches("[^\",;|\\s]*") ? each : QUOTE + each.replace(QUOTE, "\"\"") + QUOTE)
                .collect(Collectors.joining(","));
    }

    /** Reads a file, as {@link #parse} does. */
    public static Map<String, Map<TopicPartition, Long>> read(Path file, String group)
            throws CommandException {
        return parse(TextFile.read(file, OffsetLines.MAX_FILE_BYTES), group);
    }

    /**
     * Parses the text of a file.
     *
     * @param group the group of lines without a group's name
     * @return the offsets by group
     */
    public static Map<String, Map<TopicPartition, Long>> parse(String text, String group)
            throws CommandException {
        OffsetsCsv csv = new OffsetsCsv(group);
        int headerNumber = csv.findHeader(text);
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext();) {
            String line = lines.next();
            if (++csv.number > OffsetLines.MAX_OFFSETS || line.length() > MAX_LINE_CHARS)
                throw csv.refusal("is beyond the limits of %s with %s each".formatted(
                        ConsoleText.count(OffsetLines.MAX_OFFSETS, "line"),
                        ConsoleText.count(MAX_LINE_CHARS, "character")));
            if (csv.number > headerNumber && !NO_DATA.matcher(line).matches())
                csv.readRow(line);
        }
        return csv.offsets;
    }

    /** Returns the header's line number, or 0. Only lines without offsets may precede it, since they are skipped. */
    private int findHeader(String text) {
        List<String> lines = text.lines().limit(MAX_LINES_ABOVE_HEADER + 1)
                .takeWhile(each -> each.length() <= MAX_LINE_CHARS
                        && findSeparator(each, OffsetsCsv::endsWithNumbers).isEmpty())
                .toList();
        for (int at = 0; at < lines.size(); at++) {
            separator = findSeparator(lines.get(at), cells -> CsvColumns.ofHeader(cells).isPresent())
                    .orElse(null);
            if (separator != null) {
                header = CsvColumns.ofHeader(cells(lines.get(at), separator)).orElseThrow();
                return at + 1;
            }
        }
        return 0;
    }

    private static boolean endsWithNumbers(List<String> cells) {
        return cells.size() >= CsvColumns.OF_ONE_GROUP.count()
                && cells.reversed().stream().limit(2).allMatch(each -> each.matches("-?\\d[^;|\\t]*"));
    }

    private void readRow(String line) throws CommandException {
        if (separator == null)
            separator = findSeparator(line, OffsetsCsv::endsWithNumbers).orElse(',');
        List<String> cells = cells(line, separator);
        if (header != null && CsvColumns.ofHeader(cells).filter(header::equals).isPresent())
            return;
        CsvColumns columns = header == null ? columnsWithoutHeader(cells) : header;
        if (!columns.fit(cells))
            throw refusal(header == null ? "is not '[GROUP,]TOPIC,PARTITION,OFFSET'"
                    : "does not have the columns of the header");
        String topic = cells.get(columns.topic());
        if (!Topic.isValid(topic))
            throw refusal("has '%s', which cannot be the name of a topic"
                    .formatted(Printable.of(topic, MAX_QUOTED_CHARS)));
        TopicPartition partition = new TopicPartition(topic,
                (int) wholeNumber("partition", cells.get(columns.partition()), Integer.MAX_VALUE));
        long offset = wholeNumber("offset", cells.get(columns.offset()), Long.MAX_VALUE);
        Long earlier = offsets
                .computeIfAbsent(columns.group() == NONE ? defaultGroup : cells.get(columns.group()),
                        _ -> new HashMap<>())
                .put(partition, offset);
        if (earlier != null && earlier != offset)
            throw refusal("has a second offset for its partition");
    }

    private CsvColumns columnsWithoutHeader(List<String> cells) throws CommandException {
        boolean hasGroup = cells.size() == CsvColumns.OF_SEVERAL_GROUPS.count();
        // In 'orders,0,1,234' the partition would be taken for a topic, and the row skipped as that of another group.
        if (hasGroup && cells.get(1).matches("\\d+") && cells.getLast().matches("\\d{3}")
                && !cells.getFirst().equals(defaultGroup))
            throw refusal("seems to have a separator within its offset; remove it, or add a header");
        return hasGroup ? CsvColumns.OF_SEVERAL_GROUPS : CsvColumns.OF_ONE_GROUP;
    }

    private long wholeNumber(String name, String cell, long max) throws CommandException {
        Matcher plain = PLAIN.matcher(cell.strip());
        String digits = plain.matches() ? plain.group(1)
                : GROUPED.matcher(cell).matches() ? cell.replaceAll("\\D", "") : "";
        try {
            long value = Long.parseLong(digits);
            if (value >= -max && value <= max)
                return value;
        } catch (NumberFormatException _) {
            // Refused below, like a number that is too large.
        }
        throw refusal("has the %s '%s'; write it in full, with digits only".formatted(name,
                Printable.of(cell, MAX_QUOTED_CHARS)));
    }

    private CommandException refusal(String problem) {
        return new CommandException("Line " + number + " of the file " + problem);
    }

    /** Returns the first separator with which a line has the expected form. */
    private static Optional<Character> findSeparator(String line, Predicate<List<String>> isExpected) {
        return SEPARATORS.chars().mapToObj(each -> (char) each)
                .filter(each -> isExpected.test(cells(line, each))).findFirst();
    }

    /**
     * Returns the cells of a line without their quotes and the blanks outside of those, and without empty cells at the end.
     * No cell spans lines.
     */
    private static List<String> cells(String line, char separator) {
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

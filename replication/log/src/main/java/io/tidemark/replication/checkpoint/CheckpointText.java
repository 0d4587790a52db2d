package io.tidemark.replication.checkpoint;

import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Kafka's text format of checkpoints: a line with the version (0), a line with the number of entries, and one line per
 * entry, with its fields separated by white space. An empty file has no entries: Kafka creates it so.
 */
public final class CheckpointText {
    private static final String VERSION = "0";
    private static final Pattern LINE_END = Pattern.compile("\r?\n");
    private static final Pattern WHITE_SPACE = Pattern.compile("\\s+");

    /** Receives the entries of a checkpoint. */
    public interface EntrySink {
        /**
         * Receives the next entry.
         *
         * @param line the entry's line number, from 1
         * @param fields the entry's fields, {@code fieldCount} of them
         */
        void accept(int line, String[] fields) throws CorruptStateFileException;
    }

    private CheckpointText() {}

    /** Splits a small file into lines; the last one is empty if the file ends with a line end. */
    public static String[] lines(String text) {
        return LINE_END.split(text, -1);
    }

    /** Splits a line at its first white space; returns one part if there is none. */
    public static String[] halves(String line) {
        return WHITE_SPACE.split(line, 2);
    }

    /** Begins a checkpoint; the caller appends one line for each of the {@code entries}. */
    public static StringBuilder begin(int entries) {
        return new StringBuilder(16 + 16 * entries).append(VERSION).append('\n').append(entries).append('\n');
    }

    /** Passes each entry of a checkpoint to {@code sink}. */
    public static void parse(Path file, String text, int fieldCount, EntrySink sink)
            throws CorruptStateFileException {
        if (text.isEmpty())
            return;
        String[] lines = lines(text);
        int end = lines[lines.length - 1].isEmpty() ? lines.length - 1 : lines.length;
        if (!lines[0].equals(VERSION))
            throw new CorruptStateFileException(file, 1,
                    "version '" + abbreviate(lines[0]) + "', not " + VERSION);
        if (end < 2)
            throw new CorruptStateFileException(file, 2, "no number of entries");
        long expected = number(file, 2, lines[1], "number of entries");
        if (expected != end - 2)
            throw new CorruptStateFileException(file, 2, (end - 2) + " entries, not " + expected);
        for (int i = 2; i < end; i++) {
            String[] fields = WHITE_SPACE.split(lines[i]);
            if (fields.length != fieldCount)
                throw new CorruptStateFileException(file, i + 1,
                        "'" + abbreviate(lines[i]) + "' has " + fields.length
                                + " fields, not " + fieldCount);
            sink.accept(i + 1, fields);
        }
    }

    /** Parses a decimal number of zero or more. */
    public static long number(Path file, int line, String field, String what)
            throws CorruptStateFileException {
        try {
            long number = Long.parseLong(field);
            if (number >= 0)
                return number;
        } catch (NumberFormatException notANumber) {
            // Falls through: neither is a number of zero or more.
        }
        throw new CorruptStateFileException(file, line,
                what + " '" + abbreviate(field) + "' is not a non-negative number");
    }

    /** As {@link #number}, within the range of an int. */
    public static int smallNumber(Path file, int line, String field, String what)
            throws CorruptStateFileException {
        long number = number(file, line, field, what);
        if (number > Integer.MAX_VALUE)
            throw new CorruptStateFileException(file, line, what + " " + number + " is too large");
        return (int) number;
    }

    /** Shortens a field for use in a message. */
    public static String abbreviate(String field) {
        return field.length() <= 64 ? field : field.substring(0, 64) + "...";
    }
}

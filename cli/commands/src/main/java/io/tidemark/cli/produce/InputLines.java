package io.tidemark.cli.produce;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.LineReader;
import io.tidemark.common.text.LineReader.LineTooLong;
import io.tidemark.common.text.TextEncoding;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The lines of several files, one after the other, or of stdin. They are numbered across all files, and
 * {@link #describe} finds the file of a number. Each file may have its own encoding. A whole file can count as one line.
 * Owned by one thread; blocks.
 */
final class InputLines implements Closeable {
    /** What the files have, and so how they are cut and decoded. */
    enum Content {
        /** Lines that may be binary, so that only a byte-order mark makes them text. */
        LINES, TEXT_LINES,
        /** One record, whose bytes stay as they are. */
        WHOLE, WHOLE_TEXT;

        boolean isWhole() {
            return this == WHOLE || this == WHOLE_TEXT;
        }

        boolean isText() {
            return this == TEXT_LINES || this == WHOLE_TEXT;
        }
    }

    private static final Path STDIN = TextFile.STDIN;

    /** An input that was opened, and the number of lines before it. */
    private record Opened(Path file, long linesBefore) {}

    private final List<Path> files;
    private final InputStream stdin;
    private final Content content;
    private final int maxLineBytes;
    private final List<Opened> opened = new ArrayList<>();
    private @Nullable InputStream in;
    private @Nullable LineReader lines;
    private long linesBefore;
    private long bytes;

    /**
     * Creates the sequence; opens nothing yet.
     *
     * @param files the files to read; {@link #STDIN} stands for {@code stdin}, and so does an empty list
     */
    InputLines(List<Path> files, InputStream stdin, Content content, int maxLineBytes) {
        this.files = files.isEmpty() ? List.of(STDIN) : files;
        this.stdin = stdin;
        this.content = content;
        this.maxLineBytes = maxLineBytes;
    }

    /** Checks all files, so that a wrong name is found before the first record is sent. */
    void check() throws CommandException {
        for (Path file : files) {
            try {
                TextFile.requireReadable(file);
            } catch (IOException e) {
                throw new CommandException(TextFile.failure(file, e).getMessage() + "; nothing was written",
                        e);
            }
        }
        if (files.indexOf(STDIN) != files.lastIndexOf(STDIN))
            throw new CommandException("'-' is stdin, which can be read only once; nothing was written");
    }

    /** The next line without its line ending, or null after the last of all files. */
    byte @Nullable [] next() throws IOException {
        while (true) {
            byte[] line = lines == null ? null : lines.next();
            if (line != null || opened.size() == files.size())
                return line;
            InputStream next = openNext();
            if (content.isWhole())
                return readWhole(next);
            lines = new LineReader(next, maxLineBytes);
        }
    }

    private InputStream openNext() throws IOException {
        linesBefore = lineNumber();
        close();
        lines = null;
        Path file = files.get(opened.size());
        opened.add(new Opened(file, linesBefore));
        in = new Counted(file.equals(STDIN) ? stdin : TextFile.openBytes(file));
        return content.isText() ? TextEncoding.textToUtf8(in) : in;
    }

    private byte[] readWhole(InputStream file) throws IOException {
        byte[] whole = file.readNBytes(maxLineBytes + 1);
        if (whole.length > maxLineBytes)
            throw new LineTooLong(1, maxLineBytes);
        return whole;
    }

    /** Whether {@link #next} is likely to return at once, without waiting for a pipe or a terminal. */
    boolean isReady() throws IOException {
        if (lines != null && in != null && (lines.isReady() || in.available() > 0))
            return true;
        return files.stream().skip(Math.max(0, opened.size() - 1)).limit(2).allMatch(Files::isRegularFile);
    }

    /** The number of the line that was read last, counted from 1 over all files. */
    long lineNumber() {
        return content.isWhole() ? opened.size() : linesBefore + (lines == null ? 0 : lines.lineNumber());
    }

    boolean isWhole() {
        return content.isWhole();
    }

    /** Whether the line that was read last is the first of its file. */
    boolean isFirstOfFile() {
        return lines != null && lines.lineNumber() == 1;
    }

    int maxLineBytes() {
        return maxLineBytes;
    }

    /** Names a line, such as "Line 7" of stdin or "Line 7 of orders.txt". */
    String describe(long lineNumber) {
        Opened source = opened.reversed().stream().filter(each -> each.linesBefore() < lineNumber).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No line " + lineNumber));
        if (content.isWhole())
            return source.file().equals(STDIN) ? "Stdin" : "The file " + name(source.file());
        String line = "Line " + (lineNumber - source.linesBefore());
        return source.file().equals(STDIN) ? line : line + " of " + name(source.file());
    }

    /** Names the input that was opened last. */
    String current() {
        return opened.isEmpty() || opened.getLast().file().equals(STDIN) ? "Stdin"
                : name(opened.getLast().file());
    }

    /** The size of all files; 0 if stdin or a pipe is among them. */
    long totalBytes() throws IOException {
        long total = 0;
        for (Path file : files) {
            if (!Files.isRegularFile(file))
                return 0;
            total += Files.size(file);
        }
        return total;
    }

    /** How much of {@link #totalBytes} was read. */
    long bytesRead() {
        return bytes;
    }

    /** Counts what is read from a file. */
    private final class Counted extends FilterInputStream {
        private boolean isClosed;

        Counted(InputStream file) {
            super(file);
        }

        @Override
        public int read() throws IOException {
            int next = super.read();
            bytes += next < 0 ? 0 : 1;
            return next;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            int count = super.read(into, from, length);
            bytes += Math.max(0, count);
            return count;
        }

        /** The decoder closes a stream at its end, and a closed one would fail here. */
        @Override
        public int available() throws IOException {
            return isClosed ? 0 : super.available();
        }

        @Override
        public void close() throws IOException {
            isClosed = true;
            super.close();
        }
    }

    private static String name(Path file) {
        return ConsoleText.sanitize(file.toString());
    }

    @Override
    public void close() throws IOException {
        if (in != null)
            in.close();
    }
}

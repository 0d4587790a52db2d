package io.tidemark.cli.produce;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.text.LineReader;
import java.io.Closeable;
import java.io.FileInputStream;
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
 * {@link #describe} finds the file of a number. Each file may have its own encoding. Owned by one thread; blocks.
 */
final class InputLines implements Closeable {
    /** The name of stdin among the files. */
    static final Path STDIN = Path.of("-");

    /** An input that was opened, and the number of lines before it. */
    private record Opened(Path file, long linesBefore) {}

    private final List<Path> files;
    private final InputStream stdin;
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
    InputLines(List<Path> files, InputStream stdin, int maxLineBytes) {
        this.files = files.isEmpty() ? List.of(STDIN) : files;
        this.stdin = stdin;
        this.maxLineBytes = maxLineBytes;
    }

    /** Checks all files, so that a wrong name is found before the first record is sent. */
    void check() throws CommandException {
        for (Path file : files) {
            if (file.equals(STDIN))
                continue;
            String problem = !Files.exists(file) ? "there is no such file"
                    : Files.isDirectory(file) ? "it is a directory"
                            : Files.isReadable(file) ? "" : "permission denied";
            if (!problem.isEmpty())
                throw new CommandException(
                        "Failed to read '" + name(file) + "': " + problem + "; nothing was written");
        }
        if (files.indexOf(STDIN) != files.lastIndexOf(STDIN))
            throw new CommandException("'-' is stdin, which can be read only once; nothing was written");
    }

    /** The next line without its line ending, or null after the last of all files. */
    byte @Nullable [] next() throws IOException {
        while (true) {
            byte[] line = lines == null ? null : lines.next();
            if (line != null || !openNext())
                return line;
        }
    }

    private boolean openNext() throws IOException {
        if (opened.size() == files.size())
            return false;
        linesBefore = lineNumber();
        close();
        Path file = files.get(opened.size());
        opened.add(new Opened(file, linesBefore));
        in = file.equals(STDIN) ? stdin : new Counted(new FileInputStream(file.toFile()));
        lines = new LineReader(in, maxLineBytes);
        return true;
    }

    /** The number of the line that was read last, counted from 1 over all files. */
    long lineNumber() {
        return linesBefore + (lines == null ? 0 : lines.lineNumber());
    }

    /** Names a line, such as "Line 7" of stdin or "Line 7 of orders.txt". */
    String describe(long lineNumber) {
        Opened source = opened.reversed().stream().filter(each -> each.linesBefore() < lineNumber).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No line " + lineNumber));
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
    }

    private static String name(Path file) {
        return ConsoleText.sanitize(file.toString());
    }

    @Override
    public void close() throws IOException {
        if (in instanceof Counted)
            in.close();
    }
}

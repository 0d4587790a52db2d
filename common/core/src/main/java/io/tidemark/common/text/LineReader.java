package io.tidemark.common.text;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a stream into lines of bounded length. A line ends with LF or CR LF; the last one may lack its ending. A
 * byte-order mark at the beginning is not part of the first line. Owned by one thread; blocks.
 */
public final class LineReader {
    private static final int BUFFER_BYTES = 1 << 16;

    private final InputStream in;
    private final int maxLineBytes;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int at;
    private int limit;
    private long lines;

    /**
     * Reads the first bytes of the stream, which may be a byte-order mark.
     *
     * @param maxLineBytes the longest line that is accepted, without its line ending
     */
    public LineReader(InputStream in, int maxLineBytes) throws IOException {
        this.in = TextEncoding.toUtf8(in);
        this.maxLineBytes = maxLineBytes;
    }

    /** The number of the line that was read last, counted from 1. */
    public long lineNumber() {
        return lines;
    }

    /** Whether another line may be read without waiting for it. */
    public boolean isReady() throws IOException {
        return at < limit || in.available() > 0;
    }

    /** The next line without its line ending, or null after the last. */
    public byte @Nullable [] next() throws IOException {
        if (at == limit && !fill())
            return null;
        lines++;
        int from = at;
        return findEnd() ? line(buffer, from, at++) : longLine(from);
    }

    /** Reads a line that continues past the buffer's end, which is rare. */
    private byte[] longLine(int from) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        line.write(buffer, from, at - from);
        while (fill()) {
            boolean isWhole = findEnd();
            line.write(buffer, 0, at);
            if (isWhole) {
                at++;
                break;
            }
            if (line.size() > maxLineBytes)
                throw new LineTooLong(lines, maxLineBytes);
        }
        return line(line.toByteArray(), 0, line.size());
    }

    private byte[] line(byte[] bytes, int from, int to) throws LineTooLong {
        int end = to > from && bytes[to - 1] == '\r' ? to - 1 : to;
        if (end - from > maxLineBytes)
            throw new LineTooLong(lines, maxLineBytes);
        return Arrays.copyOfRange(bytes, from, end);
    }

    /** Advances to the end of the line, or of the buffer; returns whether the line ended. */
    private boolean findEnd() {
        int end = at;
        while (end < limit && buffer[end] != '\n') end++;
        at = end;
        return end < limit;
    }

    /** Whether a line is empty or has only spaces and tabs. */
    public static boolean isBlank(byte[] line) {
        for (byte each : line) {
            if (each != ' ' && each != '\t')
                return false;
        }
        return true;
    }

    private boolean fill() throws IOException {
        at = 0;
        limit = Math.max(0, in.read(buffer));
        return limit > 0;
    }

    /** A line is longer than the reader's limit. */
    public static final class LineTooLong extends IOException {
        private static final long serialVersionUID = 1;

        public LineTooLong(long line, int maxBytes) {
            super("Line " + line + " has more than " + maxBytes + " bytes");
        }
    }
}

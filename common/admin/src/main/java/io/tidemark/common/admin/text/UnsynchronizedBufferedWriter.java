package io.tidemark.common.admin.text;

import java.io.IOException;
import java.io.Writer;

/**
 * Gathers small writes without the lock that {@link java.io.BufferedWriter} takes for each. It neither flushes nor
 * closes its target. Owned by one thread.
 */
final class UnsynchronizedBufferedWriter extends Writer {
    private static final int BUFFER_CHARS = 1024;

    private final Writer target;
    private final char[] buffer = new char[BUFFER_CHARS];
    private int size;

    UnsynchronizedBufferedWriter(Writer target) {
        this.target = target;
    }

    @Override
    public void write(char[] text, int from, int length) throws IOException {
        if (length > buffer.length - size)
            flush();
        if (length > buffer.length) {
            target.write(text, from, length);
        } else {
            System.arraycopy(text, from, buffer, size, length);
            size += length;
        }
    }

    @Override
    public void flush() throws IOException {
        int length = size;
        size = 0;
        target.write(buffer, 0, length);
    }

    @Override
    public void close() throws IOException {
        flush();
    }
}

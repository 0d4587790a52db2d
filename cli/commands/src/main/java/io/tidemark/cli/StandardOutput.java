package io.tidemark.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.common.text.TextEncoding;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;

/**
 * The stdout of a command, in UTF-8. It also prints text that is already encoded, without decoding it. That has a
 * buffer of its own, so a command must flush before it changes between the two.
 */
public final class StandardOutput extends PrintWriter {
    /** The capacity of a pipe on Linux. */
    private static final int BUFFER_BYTES = 64 << 10;

    private final OutputStream encoded;

    public StandardOutput(PrintStream stream) {
        super(stream, false, UTF_8);
        encoded = new BufferedOutputStream(stream, BUFFER_BYTES);
    }

    /** Prints the same as {@code print(new String(text, UTF_8))}, which replaces the bytes that are not UTF-8. */
    public void printUtf8(byte[] text) {
        try {
            encoded.write(TextEncoding.isUtf8(text) ? text : new String(text, UTF_8).getBytes(UTF_8));
        } catch (IOException _) {
            setError();
        }
    }

    @Override
    public void flush() {
        super.flush();
        try {
            encoded.flush();
        } catch (IOException _) {
            setError();
        }
    }
}

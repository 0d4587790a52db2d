package io.tidemark.common.metrics;

import java.io.IOException;
import java.io.OutputStream;

/** Passes a page on in large pieces, since each of them costs a call of the system. Used by one thread. */
final class PageOutput {
    private static final int PIECE_BYTES = 1 << 16;

    private final OutputStream out;
    private final byte[] piece = new byte[PIECE_BYTES];
    private int size;

    PageOutput(OutputStream out) {
        this.out = out;
    }

    void write(byte[] source, int from, int to) throws IOException {
        int length = to - from;
        if (length > PIECE_BYTES - size) {
            flush();
            if (length > PIECE_BYTES) {
                out.write(source, from, length);
                return;
            }
        }
        System.arraycopy(source, from, piece, size, length);
        size += length;
    }

    void flush() throws IOException {
        out.write(piece, 0, size);
        size = 0;
    }
}

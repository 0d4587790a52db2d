package io.tidemark.common.text;

import java.io.IOException;

/** A line is longer than the reader's limit. */
public final class LineTooLong extends IOException {
    private static final long serialVersionUID = 1;

    public LineTooLong(long line, int maxBytes) {
        super("Line " + line + " has more than " + maxBytes + " bytes");
    }
}

package io.tidemark.replication.compaction;

import java.io.IOException;

/** Thrown when a compaction cannot be completed now for a reason other than an I/O error. */
public final class LogCleaningAbortedException extends IOException {
    private static final long serialVersionUID = 1L;

    public LogCleaningAbortedException(String message) {
        super(message);
    }
}

package io.tidemark.broker.latency;

import java.util.Locale;

/** The kinds of operations whose latency is measured. */
enum MeteredOperation {
    READ,
    WRITE,
    FSYNC,

    /** Opening, truncating, renaming or deleting a file, or creating a directory. */
    FILE;

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package io.tidemark.replication.checkpoint;

import java.nio.file.Path;

/**
 * Thrown when one of the small files beside the segments has invalid content: it was edited, the disk corrupted it, or
 * a later version wrote it. Not an {@link java.io.IOException}, since the disk works. The caller rebuilds the content
 * from the log, or reports it to the operator if that is impossible.
 */
public final class CorruptStateFileException extends Exception {
    /** The line number of an error that concerns the whole file or is in a binary file. */
    public static final int NO_LINE = 0;

    private static final long serialVersionUID = 1L;

    private final String file;

    /** Creates an exception for a line, counted from 1, or for the whole file ({@link #NO_LINE}). */
    public CorruptStateFileException(Path file, int line, String what) {
        super(file + (line == NO_LINE ? "" : ", line " + line) + ": " + what);
        this.file = file.toString();
    }

    /** Creates an exception for the whole file. */
    public CorruptStateFileException(Path file, String what) {
        this(file, NO_LINE, what);
    }

    public String file() {
        return file;
    }
}

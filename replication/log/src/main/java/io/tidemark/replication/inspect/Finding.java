package io.tidemark.replication.inspect;

import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.nio.file.Path;

/**
 * A fact about a file that an operator should know.
 *
 * @param file the file
 * @param position the position in the file; {@link #NOWHERE} for the whole file
 * @param offset the first affected record offset; {@link #NOWHERE} if there is none
 * @param description a short description
 */
public record Finding(Path file, long position, long offset, String description) {
    /** Stands for no position and for no offset. */
    public static final long NOWHERE = -1;

    /** Creates a finding for a corrupt state file. */
    static Finding of(CorruptStateFileException damaged) {
        String message = String.valueOf(damaged.getMessage());
        String what = message.startsWith(damaged.file()) ? message.substring(damaged.file().length())
                : message;
        return of(Path.of(damaged.file()), what.replaceFirst("^[:,] ", ""));
    }

    /** Creates a finding for a whole file. */
    static Finding of(Path file, String what) {
        return new Finding(file, NOWHERE, NOWHERE, what);
    }
}

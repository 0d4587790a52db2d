package io.tidemark.common.admin.declared;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.TextFile;
import java.nio.file.Path;

/**
 * The place of a declaration.
 *
 * @param line counted from 1
 */
public record SourceLine(Path file, int line) {
    /** For what was read from a cluster. */
    public static final SourceLine NONE = new SourceLine(Path.of(""), 0);

    /** Returns a message with this place before it, in the form that editors recognize. */
    public String prefix(String message) {
        return equals(NONE) ? message : this + ": " + message;
    }

    public CommandException error(String message) {
        return new CommandException(prefix(message));
    }

    @Override
    public String toString() {
        return (file.equals(TextFile.STDIN) ? "stdin" : file) + ":" + line;
    }
}

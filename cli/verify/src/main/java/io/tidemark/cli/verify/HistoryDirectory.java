package io.tidemark.cli.verify;

import io.tidemark.cli.verify.history.HistoryReader;
import io.tidemark.cli.verify.history.HistoryWriter;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where a verification writes its history: a directory of the operator, or one that is deleted unless it proves a
 * fault.
 */
final class HistoryDirectory implements AutoCloseable {
    private final Path directory;
    private final Path file;
    private final boolean isTemporary;
    private final PrintWriter err;
    private boolean isKept;

    private HistoryDirectory(Path directory, boolean isTemporary, PrintWriter err) {
        this.directory = directory;
        this.file = directory.resolve("clients" + HistoryReader.FILE_SUFFIX);
        this.isTemporary = isTemporary;
        this.err = err;
    }

    /** @param directory the operator's directory, which may exist; null for a temporary one */
    static HistoryDirectory open(@Nullable Path directory, PrintWriter err) throws CommandException {
        try {
            return directory == null
                    ? new HistoryDirectory(Files.createTempDirectory("tidemark-verify-"), true, err)
                    : new HistoryDirectory(Files.createDirectories(directory), false, err);
        } catch (IOException e) {
            throw new CommandException("Failed to create the history directory (" + e + ")", e);
        }
    }

    Path directory() {
        return directory;
    }

    HistoryWriter writer() throws CommandException {
        try {
            return new HistoryWriter(file);
        } catch (IOException e) {
            throw new CommandException(
                    "Failed to create the history '%s', which must not exist yet (%s)".formatted(
                            ConsoleText.sanitize(file.toString()), e.getClass().getSimpleName()),
                    e);
        }
    }

    /** Keeps a temporary directory as well, since it proves something. */
    void keep() {
        isKept = true;
        err.println("The history is in " + ConsoleText.sanitize(directory.toAbsolutePath().toString()));
    }

    @Override
    public void close() {
        if (!isTemporary || isKept)
            return;
        try {
            Files.deleteIfExists(file);
            Files.delete(directory);
        } catch (IOException e) {
            err.println("Failed to delete the history: " + e);
        }
    }
}

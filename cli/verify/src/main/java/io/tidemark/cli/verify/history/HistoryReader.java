package io.tidemark.cli.verify.history;

import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/**
 * Reads the history of a run: merges the files of its processes by time, and keeps only the operations that are
 * running. The last line of a file may be torn, as a killed process leaves it.
 */
public final class HistoryReader {
    /** How the name of each file of a history ends. */
    public static final String FILE_SUFFIX = ".jsonl";

    /** How many processes a history may have, as all of their files are open at the same time. */
    public static final int MAX_FILES = 1_000;

    private final Path directory;
    private final List<HistoryFile> files = new ArrayList<>();
    private final Map<Integer, String> clientNames = new HashMap<>();
    private final PriorityQueue<HistoryFile> queue = new PriorityQueue<>(
            Comparator.comparingLong(HistoryFile::nextAt));

    private HistoryReader(Path directory) {
        this.directory = directory;
    }

    /**
     * Reads all files of a directory whose names end in {@link #FILE_SUFFIX}.
     *
     * @throws CommandException if the directory has no history, or a damaged one
     */
    public static void read(Path directory, HistoryVisitor visitor) throws CommandException {
        HistoryReader reader = new HistoryReader(directory);
        try {
            try {
                reader.readAll(visitor);
            } finally {
                reader.close();
            }
        } catch (IOException e) {
            throw new CommandException("Failed to read the history in " + directory + ": " + e, e);
        }
    }

    private void readAll(HistoryVisitor visitor) throws IOException, CommandException {
        for (Path each : paths())
            files.add(new HistoryFile(each));
        for (HistoryFile each : files)
            queueNext(each, visitor);
        while (!queue.isEmpty()) {
            HistoryFile earliest = queue.remove();
            earliest.visit(visitor);
            queueNext(earliest, visitor);
        }
    }

    private void queueNext(HistoryFile file, HistoryVisitor visitor) throws IOException, CommandException {
        if (file.advance(clientNames)) {
            queue.add(file);
            return;
        }
        for (Operation each : file.running())
            visitor.ended(each);
    }

    private List<Path> paths() throws IOException, CommandException {
        try (Stream<Path> all = Files.list(directory)) {
            List<Path> paths = all.filter(each -> each.toString().endsWith(FILE_SUFFIX)).sorted().toList();
            if (paths.isEmpty())
                throw new CommandException("There is no history in " + directory + ": no file ends in "
                        + FILE_SUFFIX + ".");
            if (paths.size() > MAX_FILES)
                throw new CommandException("The history in " + directory + " has " + paths.size()
                        + " files; at most " + MAX_FILES + " can be read.");
            return paths;
        }
    }

    private void close() throws IOException {
        for (HistoryFile each : files)
            each.close();
    }
}

package io.tidemark.broker.catalog;

import io.tidemark.common.port.Disk;
import io.tidemark.common.system.IoReason;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.objectstore.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Keeps the {@link WriterState} in each log directory, so that it outlives the failure of one. Blocks. */
public record WriterFiles(Disk disk, List<Path> directories) {
    static final String NAME = "remote-storage.json";
    private static final int MAX_BYTES = 1 << 16;

    public WriterFiles {
        directories = List.copyOf(directories);
    }

    /** Returns the newest state; nothing if no directory has one. Fails if none is readable and one may exist. */
    Optional<WriterState> read() throws IOException {
        List<WriterState> found = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (Path directory : directories) {
            Path path = directory.resolve(NAME);
            try {
                ByteBuffer content = new AtomicFile(disk, path).read(MAX_BYTES);
                if (content != null)
                    found.add(JsonObject.decode(path.toString(), content, WriterState.class));
            } catch (IOException | CorruptStateFileException e) {
                failures.add(path + " (" + IoReason.of(e) + ")");
            }
        }
        if (found.isEmpty() && !failures.isEmpty())
            throw new IOException(
                    "Failed to read " + String.join(", ", failures) + ": delete a damaged file, or remove a"
                            + " failed disk from log.dirs.");
        return found.stream().max(Comparator.comparingLong(WriterState::generation));
    }

    /** Returns a text that changes with each boot of the machine, and each mount of a directory. */
    String mounts() {
        return directories.stream().map(disk::mountId)
                .collect(Collectors.joining(" ", disk.bootId() + " ", ""));
    }

    /** Fails if no directory has stored the state. */
    void write(WriterState state) throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (Path directory : directories) {
            try {
                new AtomicFile(disk, directory.resolve(NAME)).write(JsonObject.encode(state));
            } catch (IOException e) {
                failures.add(e);
            }
        }
        if (failures.size() == directories.size())
            throw new IOException(
                    "Failed to write " + NAME + " in " + directories + ": " + failures.getFirst(),
                    failures.getFirst());
    }
}

package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;

/**
 * Lists the logs that were created since the checkpoints were last written, so that the next start notices if one of
 * them is missing: the file {@code .tidemark_new_logs}, with a directory's name on each line. Writing the checkpoints
 * for each new log would make the creation of a large topic slow. Neither the file nor these logs are synced, so it is
 * no evidence after a power failure, which makes the broker ineligible anyway. Used by one thread at a time; blocks.
 */
final class NewLogsFile {
    static final String FILE_NAME = ".tidemark_new_logs";

    private static final int MAX_BYTES = 64 << 20;

    private final Disk disk;
    private final Path path;
    private boolean exists;

    NewLogsFile(Disk disk, Path logDirectory) {
        this.disk = disk;
        path = logDirectory.resolve(FILE_NAME);
    }

    void add(Collection<TopicPartition> partitions) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (TopicPartition each : partitions) lines.append(PartitionDirectoryName.ofLog(each)).append('\n');
        exists = true;
        try (DiskFile file = disk.open(path, Disk.Mode.APPEND)) {
            file.append(StandardCharsets.UTF_8.encode(lines.toString()));
        }
    }

    /** Returns the listed partitions, without lines that a crash has torn. Called before the first change. */
    List<TopicPartition> read() throws IOException {
        exists = disk.exists(path);
        if (!exists)
            return List.of();
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), MAX_BYTES));
            file.read(bytes, 0);
            String text = StandardCharsets.UTF_8.decode(bytes.flip()).toString();
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().map(PartitionDirectoryName::parse)
                    .filter(Objects::nonNull).map(PartitionDirectoryName::topicPartition).toList();
        }
    }

    /** Deletes the file, once the checkpoints list all logs. */
    void clear() throws IOException {
        if (exists)
            disk.delete(path);
        exists = false;
    }
}

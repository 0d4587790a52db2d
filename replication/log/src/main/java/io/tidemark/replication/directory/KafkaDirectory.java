package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A log directory of Apache Kafka during its adoption. The {@code version} in {@code meta.properties} determines which
 * program may use it: Kafka reads that file before any other, and exits if the version is not a number. Kafka's own
 * file is kept beside it. Each change is atomic and can be repeated. Blocks.
 */
public record KafkaDirectory(Disk disk, Path path, Stage stage, String clusterId, int nodeId,
        Uuid directoryId) {
    /** Appended to the names of Kafka's files that are kept for the way back. */
    public static final String KEPT_SUFFIX = ".kafka";

    private static final String OWN_FILES = ".tidemark_";

    /** Which program may use the directory. */
    public enum Stage {
        /** Kafka. */
        UNTOUCHED("1"),
        /** Neither. */
        PREPARED("prepared-for-tidemark"),
        /** Tidemark. */
        ADOPTED("adopted-by-tidemark");

        final String version;

        Stage(String version) {
            this.version = version;
        }
    }

    /** Reads a directory's identity. A broker that was migrated from ZooKeeper still has version 0 of the file. */
    public static KafkaDirectory read(Disk disk, Path path) throws IOException, CorruptStateFileException {
        Path file = path.resolve(MetaProperties.FILE_NAME);
        try {
            Properties found = new Properties();
            found.load(new StringReader(text(disk, file)));
            String version = JournalMark.strip(MetaProperties.required(found, "version"));
            boolean isOld = version.equals("0");
            Stage stage = isOld ? Stage.UNTOUCHED
                    : Stream.of(Stage.values()).filter(each -> each.version.equals(version))
                            .findFirst().orElseThrow(() -> new IllegalArgumentException("unknown version"));
            return new KafkaDirectory(disk, path, stage, MetaProperties.required(found, "cluster.id"),
                    Integer.parseInt(MetaProperties.required(found, isOld ? "broker.id" : "node.id")),
                    Uuid.fromString(MetaProperties.required(found, "directory.id")));
        } catch (IllegalArgumentException e) {
            throw new CorruptStateFileException(file, String.valueOf(e.getMessage()));
        }
    }

    private static String text(Disk disk, Path file) throws IOException, CorruptStateFileException {
        String text = new AtomicFile(disk, file).readText(MetaProperties.MAX_BYTES);
        if (text == null)
            throw new CorruptStateFileException(file,
                    "it is missing; set log.dirs and metadata.log.dir to Kafka's directories");
        return text;
    }

    /** Takes the lock that both programs hold while they run, and leaves no new file behind; null if it is held. */
    public Disk.@Nullable Lock tryLock() throws IOException {
        Path file = path.resolve(LogDirectory.LOCK_FILE);
        boolean existed = disk.exists(file);
        Disk.Lock lock = disk.tryLock(file);
        return lock == null || existed ? lock : () -> {
            try (lock) {
                disk.delete(file);
            }
        };
    }

    /** Whether a Tidemark broker has registered with this directory, so that its logs may have changed. */
    public boolean hasServed() throws IOException {
        return LogDirectory.hasServed(disk, path);
    }

    /** Moves the directory to a stage. */
    public void enter(Stage next) throws IOException, CorruptStateFileException {
        Path file = path.resolve(MetaProperties.FILE_NAME);
        Path kept = path.resolve(MetaProperties.FILE_NAME + KEPT_SUFFIX);
        if (next == Stage.UNTOUCHED) {
            deleteOwnFiles();
            disk.rename(kept, file);
            disk.syncDirectory(path);
            return;
        }
        if (stage == Stage.UNTOUCHED && !disk.exists(kept))
            new AtomicFile(disk, kept).write(text(disk, file));
        disk.syncDirectory(path);
        new MetaProperties(nodeId, clusterId, directoryId).write(disk, path, next.version);
    }

    /** A node that started and never registered has left files that Kafka's next write would outdate. */
    private void deleteOwnFiles() throws IOException {
        for (String name : disk.names(path)) {
            if (name.startsWith(OWN_FILES))
                disk.delete(path.resolve(name));
        }
        disk.syncDirectory(path);
    }
}

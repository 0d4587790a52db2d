package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CheckpointText;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Marks a log directory as cleanly shut down, so that its logs need no recovery: the file {@code .kafka_cleanshutdown},
 * {@code {"version":0,"brokerEpoch":N}}. It is written last at a shutdown and deleted first at a start. The controller
 * identifies the shutdown by the broker epoch (KIP-966).
 *
 * @param brokerEpoch the broker's epoch; {@link #NO_EPOCH} if the file has none
 */
record CleanShutdownMarker(long brokerEpoch) {
    static final String FILE_NAME = ".kafka_cleanshutdown";
    static final long NO_EPOCH = -1;
    static final int MAX_BYTES = 1024;

    private static final Pattern OBJECT = Pattern.compile("\\s*\\{([^{}]*)\\}\\s*");
    private static final Pattern BROKER_EPOCH = Pattern
            .compile("\"brokerEpoch\"\\s*:\\s*(-?\\d{1,18})\\s*(,|$)");

    /** Writes the file into a log directory; returns when it is synced to disk. */
    void write(Disk disk, Path logDirectory) throws IOException {
        file(disk, logDirectory).write("{\"version\":0,\"brokerEpoch\":" + brokerEpoch + "}");
    }

    /**
     * Reads the file of a log directory; returns null if there is none, because the node crashed. Kafka before 3.7 left
     * the file empty.
     */
    static @Nullable CleanShutdownMarker read(Disk disk, Path logDirectory)
            throws IOException, CorruptStateFileException {
        AtomicFile file = file(disk, logDirectory);
        String text = file.readText(MAX_BYTES);
        if (text == null)
            return null;
        if (text.isBlank())
            return new CleanShutdownMarker(NO_EPOCH);
        Matcher object = OBJECT.matcher(text);
        if (!object.matches())
            throw new CorruptStateFileException(file.path(), 1,
                    "'" + CheckpointText.abbreviate(text) + "' is not an object");
        Matcher epoch = BROKER_EPOCH.matcher(object.group(1));
        return new CleanShutdownMarker(epoch.find() ? Long.parseLong(epoch.group(1)) : NO_EPOCH);
    }

    /** Deletes the file; called before anything is written to the directory's logs. */
    static void delete(Disk disk, Path logDirectory) throws IOException {
        file(disk, logDirectory).delete();
    }

    private static AtomicFile file(Disk disk, Path logDirectory) {
        return new AtomicFile(disk, logDirectory.resolve(FILE_NAME));
    }
}

package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that marks the newer of two logs: if a crash or a failed disk leaves two logs of one partition in two log
 * directories, the one with the higher number is the replica. A log without the file has the number 0. The file is
 * written just before the copy gets the log's name, and deleted after the old log has lost it.
 *
 * <pre>
 *   version: 0
 *   number: 1795000000000
 * </pre>
 *
 * @param number higher than that of the replaced log; usually the time of the move in milliseconds since 1970
 */
record LogMoveMarker(long number) {
    static final String FILE_NAME = "moved-replica";

    /** The number of a log without the file. */
    static final long NONE = 0;

    private static final int MAX_BYTES = 256;
    private static final String BEFORE_NUMBER = "version: 0\nnumber: ";
    private static final Logger LOG = LoggerFactory.getLogger(LogMoveMarker.class);

    /** Writes the file into a partition's directory; returns when it is synced to disk. */
    void write(Disk disk, Path directory) throws IOException {
        file(disk, directory).write(BEFORE_NUMBER + number + "\n");
    }

    /** Returns the number of the log in a directory; 1 if the file exists but is invalid. */
    static long read(Disk disk, Path directory) throws IOException {
        try {
            String text = file(disk, directory).readText(MAX_BYTES);
            if (text == null)
                return NONE;
            if (text.startsWith(BEFORE_NUMBER))
                return Long.parseLong(text.substring(BEFORE_NUMBER.length()).strip());
            LOG.warn("Invalid {} in {}", FILE_NAME, directory);
        } catch (CorruptStateFileException | NumberFormatException e) {
            LOG.warn("Failed to parse {} in {}: {}", FILE_NAME, directory, e.getMessage());
        }
        return NONE + 1;
    }

    static void delete(Disk disk, Path directory) throws IOException {
        file(disk, directory).delete();
    }

    private static AtomicFile file(Disk disk, Path directory) {
        return new AtomicFile(disk, directory.resolve(FILE_NAME));
    }
}

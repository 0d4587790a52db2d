package io.tidemark.replication.journal;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A segment that may have entries in the journal. Its name and the marker of its generation are on disk, and so are the
 * segments before it.
 */
final class JournaledFile {
    private final LogTail log;
    private final Path path;
    private final long generation;
    private final byte[] name;
    /** All bytes below it survive a power failure. Changed by one commit at a time. */
    private volatile long durableSize;

    JournaledFile(LogTail log, Path path, long generation) {
        this.log = log;
        this.path = path;
        this.generation = generation;
        name = (log.directory().getFileName() + "/" + path.getFileName()).getBytes(StandardCharsets.UTF_8);
    }

    LogTail log() {
        return log;
    }

    Path path() {
        return path;
    }

    long generation() {
        return generation;
    }

    /** Its path within the log directory. The caller must not change it. */
    byte[] name() {
        return name;
    }

    long durableSize() {
        return durableSize;
    }

    void setDurableSize(long size) {
        durableSize = size;
    }
}

package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the creation of a log has left to sync: the file with its topic id, the names in its directory, and the name of
 * that directory. They are synced before the log's leader epochs are first written, before its recovery point moves, and
 * before a checkpoint has a log start offset above 0. So each of these shows a start that the log is complete.
 * Thread-safe; the log's directory must not be renamed during a call.
 */
public final class UnsyncedCreation {
    private final Disk disk;

    /** Null if nothing is left to sync. */
    private volatile @Nullable Path topicIdFile;

    private volatile boolean hasSyncBegun;

    UnsyncedCreation(Disk disk) {
        this.disk = disk;
    }

    /** Called before the log is used, if it is new or no earlier process is known to have synced it. */
    public void begin(Path topicIdFile) {
        hasSyncBegun = false;
        this.topicIdFile = topicIdFile;
    }

    /** Returns whether {@link #sync} is still to come, and so covers every name that the directory has now. */
    boolean awaitsSync() {
        return topicIdFile != null && !hasSyncBegun;
    }

    /** Makes the log survive a power failure, without its records. Blocks the first time. */
    public void sync() throws IOException {
        Path file = topicIdFile;
        if (file == null)
            return;
        hasSyncBegun = true;
        Path directory = Objects.requireNonNull(file.getParent());
        syncTopicId();
        disk.syncDirectory(directory);
        disk.syncDirectory(Objects.requireNonNull(directory.getParent()));
        topicIdFile = null;
    }

    /** As {@link #sync}, for a caller that syncs both directories. */
    public void syncTopicId() throws IOException {
        Path file = topicIdFile;
        if (file != null)
            LogFlush.forceIfThere(disk, file);
    }
}

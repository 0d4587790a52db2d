package io.tidemark.replication.checkpoint;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;

/** Creates directories that survive a power failure. */
public final class DurableDirectory {
    private DurableDirectory() {}

    /**
     * Creates a directory and its missing parents, from the top. Syncs the parent of an existing one too, since a crash
     * may have come between its creation and the sync.
     */
    public static void create(Disk disk, Path directory) throws IOException {
        Path path = directory.toAbsolutePath();
        Path parent = path.getParent();
        if (parent == null)
            return;
        if (!disk.exists(path)) {
            create(disk, parent);
            disk.createDirectories(path);
        }
        disk.syncDirectory(parent);
    }
}

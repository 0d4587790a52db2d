package io.tidemark.replication.checkpoint;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Protects the directories that hold records from the machine's other accounts. */
public final class PrivateDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(PrivateDirectory.class);

    private PrivateDirectory() {}

    /** A failure is only logged, since a volume may belong to another account or have fixed permissions. Blocks. */
    public static void protect(Disk disk, Path directory) {
        try {
            disk.closeToOthers(directory);
        } catch (IOException e) {
            LOG.warn(
                    "Failed to close all of {} to other accounts, which may read older files in it; run chmod o= on it: {}",
                    directory, e.toString());
        }
    }
}

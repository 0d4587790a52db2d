package io.tidemark.controller.storage;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Protects the files with metadata, which has the passwords in dynamic configs and the hashes of SCRAM users. */
public final class SecretFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SecretFiles.class);

    private SecretFiles() {}

    /**
     * Makes a file or directory private to its owner. A failure is only logged, since some volumes have fixed
     * permissions. Blocks.
     */
    public static void protect(Disk disk, Path path) {
        try {
            disk.restrictToOwner(path);
        } catch (IOException e) {
            LOG.warn("Failed to restrict {} to its owner, so other users may read the secrets in it: {}",
                    path,
                    e.toString());
        }
    }
}

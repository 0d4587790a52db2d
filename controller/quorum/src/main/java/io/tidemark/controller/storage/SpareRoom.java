package io.tidemark.controller.storage;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes room on a full disk for the small files that JRaft writes itself: without it, a controller would end at the next
 * snapshot. JRaft does not use the {@link Disk}, which frees its ballast when a write finds no space. So something larger
 * is written through it first, and deleted. For one thread at a time.
 *
 * @param file is deleted before {@link #make} returns
 */
record SpareRoom(Disk disk, Path file) {
    /** JRaft writes a few files of less than a page, but XFS creates a file only with about 200 KiB free. */
    private static final int BYTES = 512 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(SpareRoom.class);

    /** Frees the ballast if the disk is full. Blocks; nothing is synced. */
    void make() {
        try {
            try (DiskFile open = disk.open(file, Disk.Mode.APPEND)) {
                open.append(ByteBuffer.allocate(BYTES));
            } finally {
                disk.delete(file);
            }
        } catch (IOException e) {
            // JRaft reports the failure, if it needs the space.
            LOG.debug("Failed to reserve space for {}", file, e);
        }
    }
}

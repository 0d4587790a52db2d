package io.tidemark.replication.record;

import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open file with several users: its segment, a flush on an I/O thread, responses that the network sends. Closed when
 * the last user has released it, so a segment may be deleted, or its file closed, while it is still being read.
 * Thread-safe.
 */
public final class SharedFile {
    private static final Logger LOG = LoggerFactory.getLogger(SharedFile.class);

    private final DiskFile file;
    private final AtomicInteger users = new AtomicInteger(1);

    public SharedFile(DiskFile file) {
        this.file = file;
    }

    /** The open file, valid until this user calls {@link #release}. */
    public DiskFile file() {
        return file;
    }

    /** Adds a user; the caller must be one itself. */
    public SharedFile retain() {
        if (users.getAndIncrement() <= 0)
            throw new IllegalStateException("retained after the last release");
        return this;
    }

    /** Removes a user; each user calls it once. */
    public void release() {
        int left = users.decrementAndGet();
        if (left < 0)
            throw new IllegalStateException("released more often than retained");
        if (left > 0)
            return;
        try {
            file.close();
        } catch (IOException e) {
            LOG.warn("Failed to close a file: {}", e.toString());
        }
    }
}

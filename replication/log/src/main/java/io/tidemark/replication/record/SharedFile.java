package io.tidemark.replication.record;

import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.pages.CachedPages;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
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
    private final @Nullable CachedPages pages;
    private final AtomicInteger users = new AtomicInteger(1);

    /** Creates a file whose readers do not ask what is cached. */
    public SharedFile(DiskFile file) {
        this(file, null);
    }

    public SharedFile(DiskFile file, @Nullable CachedPages pages) {
        this.file = file;
        this.pages = pages;
    }

    /** Its pages, if the file belongs to a log on a shard. */
    public @Nullable CachedPages pages() {
        return pages;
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

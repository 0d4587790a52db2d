package io.tidemark.replication.log;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retires a log that may be opened again, so that it then needs no recovery. The owner does what touches the log's
 * state, and another thread waits for the disk afterwards.
 */
public final class LogRetirement {
    /** Reading fewer bytes takes less time than the syncs that would avoid it. */
    public static final int MIN_RECOVERY_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(LogRetirement.class);

    private final PartitionLog log;

    public LogRetirement(PartitionLog log) {
        this.log = log;
    }

    /** As {@link PartitionLog#retire}, but first writes the buffered index entries to the page cache. */
    public void retire() {
        try {
            if (!log.isOffline()
                    && log.sizeFrom(Math.max(0, log.recoveryPoint() - 1)) >= MIN_RECOVERY_BYTES) {
                log.closeFiles();
                log.flushing().prepareLast();
            }
        } catch (LogOfflineException e) {
            LOG.warn("Failed to close a log cleanly: {}", e.getMessage());
        }
        log.retire();
    }

    /**
     * Syncs the records, indexes, leader epochs and producer states of a retired log. Blocks; on any thread.
     *
     * @return false if {@link #retire} has not prepared that: nothing was synced, and the log needs a recovery
     */
    public boolean sync() throws IOException {
        LogFlush last = log.flushing().last();
        if (last != null)
            last.run();
        return last != null;
    }
}

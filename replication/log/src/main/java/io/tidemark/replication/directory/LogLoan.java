package io.tidemark.replication.directory;

import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lends a log from its shard to an I/O thread, which may block, to truncate it. The shard creates the loan while no
 * flush of the log runs, reads only the log's offsets and size meanwhile, and ends it with {@link #takeBack}; in between
 * one I/O thread uses the log, with scratch memory and open files of its own. After a failure the log is offline, and
 * must still be taken back.
 */
public final class LogLoan {
    /** The maximal number of segments that the I/O thread keeps open. */
    private static final int OPEN_SEGMENTS = 8;

    private final LogDirectory directory;
    private final PartitionLog log;
    private final LogEnvironment owner;

    /** Writes the staged batches and lends the log. On its shard. */
    public LogLoan(LogDirectory directory, PartitionLog log) {
        this.directory = directory;
        this.log = log;
        this.owner = log.owner();
        log.transferTo(owner.forTask(OPEN_SEGMENTS));
        log.setStatusFrozen(true);
    }

    /** Truncates the log, as {@link LogDirectory#truncate}. On the I/O thread. */
    public void truncateTo(long offset) throws IOException {
        directory.truncate(Map.of(log, offset));
        log.closeFiles();
    }

    /** As {@link LogDirectory#truncateFullyAndStartAt}. On the I/O thread. */
    public void truncateFullyAndStartAt(long offset, @Nullable ByteBuffer producers) throws IOException {
        directory.truncateFullyAndStartAt(log, offset, producers);
        log.closeFiles();
    }

    /** Returns the log to its shard. On its shard. */
    public void takeBack() {
        log.setStatusFrozen(false);
        log.transferTo(owner);
    }
}

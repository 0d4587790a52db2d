package io.tidemark.testing.model.broker;

import io.tidemark.replication.log.GroupCommit;
import io.tidemark.replication.log.LogFlush;
import io.tidemark.testing.model.broker.BrokerView.RunningSync;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The I/O threads of a process. A flush stays here until the search lets the disk sync, and its completion until the
 * search passes it to the shard. All other work is finished before the next input.
 */
final class SteppedIo implements Executor {
    private final SteppedShard shard;
    private @Nullable LogFlush flush;
    private @Nullable Runnable work;

    SteppedIo(SteppedShard shard) {
        this.shard = shard;
    }

    @Override
    public void execute(Runnable task) {
        if (task.getClass().getNestHost() != GroupCommit.class) {
            shard.execute(task);
            return;
        }
        if (flush != null)
            throw new IllegalStateException("Two flushes of one log run at once.");
        flush = PrivateState.captured(task, LogFlush.class);
        work = task;
    }

    @Nullable
    RunningSync running() {
        return flush == null ? null : new RunningSync((int) flush.upTo(), work == null);
    }

    /** Describes what the running flush does to the marker of a synced log. */
    String marking() {
        return flush == null ? "" : PrivateState.marking(flush);
    }

    /** Lets the disk do its part of the flush, unless it has. */
    void sync() {
        if (work != null)
            shard.holdCompletionOf(work);
        work = null;
    }

    /** As {@link #sync}, and passes the completion to the shard. */
    void complete() {
        sync();
        flush = null;
        shard.releaseCompletion();
    }
}

package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.journal.Commit;
import io.tidemark.replication.journal.TailFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Has the records of a log stored that its shard has only copied into the tail, and advances the log's stored and durable
 * offsets. A commit does not wait for the one before: the directory's writer takes the newest. Owned by the log's shard.
 */
public final class TailCommits {
    private final PartitionLog log;
    private final Shard shard;
    private final Runnable onCompleted;
    /** The newest commit, until it has completed. */
    private @Nullable LogCommit pending;
    private @Nullable Runnable whenStopped;

    /** @param onCompleted called on the shard after each commit; if that has failed, the log is offline */
    public TailCommits(PartitionLog log, Shard shard, Runnable onCompleted) {
        this.log = log;
        this.shard = shard;
        this.onCompleted = onCompleted;
    }

    /** Commits the written records, unless they count as replicated or a commit covers them; called after each write. */
    public void commitIfDue() {
        boolean isSynced = log.flushing().isSynced();
        long end = log.logEndOffset();
        if (whenStopped != null || log.safeOffset() == end || !log.owner().hasTails() || log.isOffline()
                || (pending != null && pending.upTo == end && pending.isSynced == isSynced))
            return;
        try {
            TailFile active = (TailFile) log.parts().segments().active().openLog(true).file();
            pending = new LogCommit(end, isSynced);
            active.commit(pending);
        } catch (IOException e) {
            log.flushFailed(e);
            shard.execute(onCompleted);
        }
    }

    /** As {@link GroupCommit#stop}. */
    public void stop(Runnable whenStopped) {
        this.whenStopped = whenStopped;
        if (pending == null)
            whenStopped.run();
    }

    public void resume() {
        whenStopped = null;
        commitIfDue();
    }

    private final class LogCommit implements Commit {
        private final long upTo;
        private final boolean isSynced;
        private final List<Path> closedSegments;
        private final Disk disk = log.owner().disk();

        LogCommit(long upTo, boolean isSynced) {
            this.upTo = upTo;
            this.isSynced = isSynced;
            closedSegments = isSynced ? log.parts().segments().closedPathsFrom(log.durableOffset())
                    : List.of();
        }

        @Override
        public boolean isSynced() {
            return isSynced;
        }

        /** A recovery rebuilds the indexes, the leader epochs and the producer states from the segments. */
        @Override
        public void syncPrerequisites() throws IOException {
            log.creation().sync();
            for (Path each : closedSegments)
                LogFlush.forceIfThere(disk, each);
        }

        @Override
        public void completed(@Nullable IOException failure) {
            shard.execute(() -> apply(failure));
        }

        private void apply(@Nullable IOException failure) {
            Runnable stopped = equals(pending) ? whenStopped : null;
            if (equals(pending))
                pending = null;
            if (failure != null)
                log.flushFailed(failure);
            else if (isSynced)
                log.parts().offsets().advanceDurableOffset(upTo);
            else
                log.parts().offsets().advanceStoredOffset(upTo);
            onCompleted.run();
            if (stopped != null)
                stopped.run();
        }
    }
}

package io.tidemark.broker.scheduler;

import io.tidemark.broker.peer.AwaitedResponse;
import io.tidemark.replication.fetch.LogScanner;
import io.tidemark.replication.fetch.LogScanner.Advanced;
import io.tidemark.replication.fetch.LogScanner.Unreadable;
import io.tidemark.replication.partition.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replays the log into the index, from its start and then as it grows. Owned by the shard. */
final class LogReplay {
    private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);
    private static final int READ_BYTES = 256 << 10;
    /** With this many records, a read parses no further batch. That bounds the task in which the shard gets them. */
    static final int MAX_RECORDS = 4_096;
    private static final int RETRY_MS = 1_000;
    /** More than the lanes and listings that can wait at once. Those beyond it have timed out. */
    private static final int MAX_WAITERS = 64;

    private record OffsetWaiter(long offset, Runnable task) {}

    private final Partition replica;
    private final LogScanner log;
    private final ScheduleIndex index;
    private final Runnable onProgress;
    /** Where the log ended when this broker became its leader. */
    private final long loadEndOffset;
    private final List<OffsetWaiter> waiters = new ArrayList<>();
    private final UnreplayedWrites unreplayed = new UnreplayedWrites();
    /** The index has exactly the records below this offset, which is at most the high watermark. */
    private long nextOffset;
    private @Nullable String problem;

    LogReplay(Partition replica, LogScanner log, ScheduleIndex index, Runnable onProgress) {
        this.replica = replica;
        this.log = log;
        this.index = index;
        this.onProgress = onProgress;
        nextOffset = replica.log().logStartOffset();
        loadEndOffset = replica.log().logEndOffset();
    }

    void readNext() {
        long from = nextOffset;
        List<LogChange> changes = new ArrayList<>();
        log.follow(from, READ_BYTES, batch -> {
            LogChange.parse(batch, from, changes);
            return changes.size() < MAX_RECORDS;
        }, result -> {
            switch (result) {
                case Advanced(long next) -> apply(changes, next);
                case Unreadable(String why) -> failed(why);
            }
        });
    }

    private void apply(List<LogChange> changes, long next) {
        changes.forEach(index::apply);
        nextOffset = next;
        problem = null;
        removeReplayedWrites();
        List<OffsetWaiter> reached = waiters.stream().filter(each -> each.offset() <= next).toList();
        waiters.removeAll(reached);
        reached.forEach(each -> each.task().run());
        onProgress.run();
        readNext();
    }

    /** Nothing is skipped, since the batch may have a cancellation. */
    private void failed(String why) {
        if (problem == null)
            LOG.error("The scheduler of {} delivers nothing until it can read its log: {}",
                    replica.id(), why);
        problem = "Failed to read the log: " + why + ".";
        replica.shard().schedule(RETRY_MS, this::readNext);
    }

    /** Runs a task when the index has all records below an offset, which may be at once or never. */
    void whenReplayed(long offset, Runnable task) {
        if (offset <= nextOffset) {
            task.run();
            return;
        }
        if (waiters.size() == MAX_WAITERS)
            waiters.removeFirst();
        waiters.add(new OffsetWaiter(offset, task));
    }

    /** As above, but calls back in any case, with whether that was within a time. */
    void whenReplayed(long offset, int timeoutMs, Consumer<Boolean> callback) {
        AwaitedResponse<Boolean> replayed = new AwaitedResponse<>(replica.shard(), timeoutMs,
                isInTime -> callback.accept(isInTime != null));
        whenReplayed(offset, () -> replayed.complete(true));
    }

    /** Returns what the index lacks. Call this once for all records of a batch that is not appended yet. */
    UnreplayedWrites unreplayed() {
        removeReplayedWrites();
        return unreplayed;
    }

    /** The log does not reach the offset of a batch that it has refused. */
    private void removeReplayedWrites() {
        unreplayed.removeReplayed(offset -> Math.min(offset, replica.log().nextOffset()) <= nextOffset);
    }

    boolean isLoaded() {
        return nextOffset >= loadEndOffset;
    }

    /** Returns how many records this leader has appended that the index does not have yet. */
    long unreplayedRecords() {
        return replica.log().nextOffset() - Math.max(nextOffset, loadEndOffset);
    }

    @Nullable
    String problem() {
        return problem;
    }
}

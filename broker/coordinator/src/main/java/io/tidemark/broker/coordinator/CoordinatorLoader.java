package io.tidemark.broker.coordinator;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.PendingFetch;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a partition's log from its start to the end that it had when this broker became the leader, then waits until
 * all of that is committed: records that an earlier leader has acknowledged may lie above this one's first high
 * watermark. I/O threads read the files and replay the records, one region after the other. Damaged records are
 * repaired from another replica first. Owned by the shard.
 *
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
final class CoordinatorLoader<S, R> {
    /** The pause before a retry when the I/O threads or the waiters for the high watermark are at their limit. */
    private static final int RETRY_MS = 50;

    /** The pause before a retry when no other replica can be reached for a repair. */
    private static final int REPAIR_RETRY_MS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorLoader.class);

    /**
     * The position of the loading.
     *
     * @param offset the next record's
     * @param state the replayed state below it
     */
    private record Progress<S>(long offset, S state) {}

    private final CoordinatorKind<?, S, R> kind;
    private final Partition partition;
    private final Shard shard;
    private final Executor io;
    private final Consumer<S> onProgress;
    private final Consumer<S> onLoaded;
    private final Consumer<String> onFailed;
    private long endOffset;
    private boolean isDone;
    private boolean isWaitLogged;

    /**
     * @param onProgress called on the shard with the state after each region
     * @param onLoaded called on the shard when the whole log is replayed and committed
     * @param onFailed called on the shard with the reason if the log cannot be read
     */
    CoordinatorLoader(CoordinatorKind<?, S, R> kind, Partition partition, Shard shard, Executor io,
            Consumer<S> onProgress, Consumer<S> onLoaded, Consumer<String> onFailed) {
        this.kind = kind;
        this.partition = partition;
        this.shard = shard;
        this.io = io;
        this.onProgress = onProgress;
        this.onLoaded = onLoaded;
        this.onFailed = onFailed;
    }

    void begin() {
        endOffset = partition.log().logEndOffset();
        readNext(new Progress<>(partition.log().logStartOffset(), kind.format().empty()));
    }

    /** Cancels the loading: no callback is called any more. */
    void cancel() {
        isDone = true;
    }

    private void readNext(Progress<S> progress) {
        if (isDone)
            return;
        onProgress.accept(progress.state());
        if (progress.offset() >= endOffset) {
            awaitCommitted(progress.state());
            return;
        }
        try {
            ColdReader reader = new ColdReader("coordinators", ReadPriority.LIVE, () -> readNext(progress));
            LogRead read = partition.log().attempt(reader,
                    () -> partition.log().locate(progress.offset(), kind.loadBytes()));
            if (read == null)
                return;
            switch (read) {
                case LogRead.Records(LogRegion region) -> region.whenCached(ReadPriority.LIVE, shard,
                        () -> onIo(() -> read(region, progress)));
                case LogRead.OutOfRange(long start, long _) when start > progress.offset() ->
                    readNext(new Progress<>(start, progress.state()));
                case LogRead.OutOfRange _ -> missing(progress.offset());
                case LogRead.Nothing _ -> missing(progress.offset());
                case LogRead.Damaged(Damage damage) -> repair(damage, progress);
            }
        } catch (LogOfflineException e) {
            onFailed.accept(String.valueOf(e.getMessage()));
        }
    }

    private void missing(long offset) {
        onFailed.accept("no record at offset " + offset);
    }

    private void onIo(Runnable work) {
        try {
            io.execute(work);
        } catch (RejectedExecutionException full) {
            shard.schedule(RETRY_MS, () -> onIo(work));
        }
    }

    // ---- on an I/O thread

    private void read(LogRegion region, Progress<S> before) {
        try {
            RegionReplay<S, R> replay = new RegionReplay<>(kind.format(), before.offset(), before.state());
            replay.run(region);
            shard.execute(() -> readNext(new Progress<>(replay.nextOffset(), replay.state())));
        } catch (RegionReplay.Unreadable e) {
            shard.execute(() -> unreadable(before, e));
        } catch (IOException e) {
            shard.execute(() -> failed(before.offset(), e));
        } finally {
            region.release();
        }
    }

    // ---- on the shard

    private void unreadable(Progress<S> progress, RegionReplay.Unreadable problem) {
        if (!isDone)
            repair(new Damage(partition.log().directory(), problem.position(), problem.offset(),
                    String.valueOf(problem.getMessage())), progress);
    }

    private void failed(long offset, Exception cause) {
        if (!isDone)
            onFailed.accept("failed to read the records from offset " + offset + ": " + cause);
    }

    private void repair(Damage damage, Progress<S> progress) {
        if (!isWaitLogged)
            LOG.warn("The coordinator of {} is waiting for its log to be repaired: {}", partition.id(),
                    damage);
        isWaitLogged = true;
        partition.repair(damage, outcome -> {
            if (isDone)
                return;
            switch (outcome) {
                case HEALED -> readNext(progress);
                case UNAVAILABLE -> shard.schedule(REPAIR_RETRY_MS, () -> readNext(progress));
                // Intact records that cannot be read are those of a newer version.
                case INTACT, NO_COPY -> onFailed.accept(damage.toString());
            }
        });
    }

    private void awaitCommitted(S state) {
        PendingFetch fetch = new PendingFetch() {
            @Override
            public void wake() {
                shard.execute(() -> checkCommitted(this, state));
            }
        };
        if (isCommitted())
            onLoaded.accept(state);
        else if (!partition.addPendingFetch(fetch))
            shard.schedule(RETRY_MS, () -> readNext(new Progress<>(endOffset, state)));
    }

    private void checkCommitted(PendingFetch fetch, S state) {
        if (!isDone && !isCommitted())
            return;
        partition.removePendingFetch(fetch);
        if (!isDone) {
            onLoaded.accept(state);
            isDone = true;
        }
    }

    private boolean isCommitted() {
        return partition.log().highWatermark() >= endOffset;
    }
}

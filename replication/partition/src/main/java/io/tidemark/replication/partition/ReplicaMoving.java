package io.tidemark.replication.partition;

import io.tidemark.replication.directory.LogChunkCopier;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogMove;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.MoveProgress;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a replica to another log directory (KIP-113). It copies the log in chunks while the log grows. When little is
 * left, it holds the replica: appends are parked while the rest is copied and the copy replaces the log.
 *
 * <pre>
 *   wanted --> [free slot] --> copying --> flushed, little left --> holding: copy the rest, replace --> moved
 *                                ^  |                                  |
 *                                |  +-- paused during truncation       +--> target failed: stays in its directory
 *                                +---- copy truncated or restarted
 * </pre>
 *
 * <p>It uses at most one I/O thread at a time; while that runs, only the thread accesses the copy. While the replica
 * is held, produced batches are parked ({@link #park}), and the log is not truncated, fetched for or assigned a new
 * role. Owned by the shard.
 */
final class ReplicaMoving implements LogJob {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMoving.class);

    /** The replica is held when at most this many bytes are left to copy and to flush. */
    static final int HOLD_THRESHOLD_BYTES = LogChunkCopier.CHUNK_BYTES / 4;

    /** The bytes that must stay free on the target's disk: a full disk takes all its logs offline. */
    static final long SPARE_BYTES = 64L << 20;

    /** How long to wait, in milliseconds, before checking again for a free slot or for files that are being deleted. */
    private static final long RETRY_MS = 100;

    private final LocalReplica local;
    private final MoveCallbacks callbacks;
    private final List<ProduceRequest> parked = new ArrayList<>(0);
    private @Nullable LogStore store;
    private @Nullable BackgroundCopyThrottle throttle;

    /** The directory to move to; null if no move is wanted. */
    private @Nullable LogDirectory wanted;

    private @Nullable LogMove copy;
    private @Nullable LogChunkCopier copier;

    /**
     * The offset to which the log was truncated while this was paused; the copy must be truncated to it, or restarted
     * if {@link #cutAll}.
     */
    private long cutTo = Long.MAX_VALUE;
    private boolean cutAll;

    private boolean hasSlot;
    private boolean working;
    private boolean isVerifying;
    private boolean waiting;
    private boolean holding;
    private boolean paused;
    private boolean stopped;
    private long sizeInBytes;
    private @Nullable Runnable onIdle;

    ReplicaMoving(LocalReplica local, MoveCallbacks callbacks) {
        this.local = local;
        this.callbacks = callbacks;
    }

    // ---- requests

    /** Starts a move to a directory. If it is the replica's current directory, a running move is cancelled. */
    void moveTo(LogStore logs, BackgroundCopyThrottle shared, LogDirectory target) {
        store = logs;
        throttle = shared;
        if (isOwn(target) && !holding) {
            wanted = null;
            if (copy == null && logs.moves().unfinished(local.partition.topicPartition()) != null)
                onIo(() -> logs.moves().deleteUnfinished(local.partition.topicPartition()), () -> {});
        } else {
            wanted = target;
        }
        step();
    }

    private boolean isOwn(LogDirectory directory) {
        return directory.equals(local.directory);
    }

    /** The progress of the move, or null if there is none. */
    @Nullable
    MoveProgress moveProgress() {
        LogDirectory target = wanted;
        if (target == null)
            return null;
        LogMove now = copy;
        long copied = now == null ? 0 : now.logEndOffset();
        return new MoveProgress(target.path(), sizeInBytes, Math.max(0, local.log.logEndOffset() - copied));
    }

    /** Returns whether the replica is held, so that its log must not change. */
    boolean isHolding() {
        return holding;
    }

    /**
     * Parks a batch if the replica is held, or refuses it if the limit is reached. Returns false if the replica is
     * not held.
     */
    boolean park(ProduceRequest request) {
        if (!holding)
            return false;
        if (parked.size() < local.context.limits().maxWaitingProduces())
            parked.add(request);
        else
            request.refuse(ProduceResult.failed(Errors.REQUEST_TIMED_OUT));
        return true;
    }

    // ---- truncation and end of the log

    /** Pauses copying. Never called while the replica is held. */
    @Override
    public void pause(Runnable then) {
        paused = true;
        whenIdle(then);
    }

    /** Resumes copying, after truncating the copy like the log. */
    @Override
    public void resume() {
        paused = false;
        PartitionLog log = local.log;
        cutTo = Math.min(cutTo, log.logEndOffset());
        cutAll |= log.logStartOffset() == log.logEndOffset();
        step();
    }

    /**
     * Stops for good, and runs {@code then} once no I/O thread uses the log or the copy.
     *
     * @param isRemoved whether to delete the copy; else the broker resumes the move with a new copy after its next
     *     start
     */
    @Override
    public void stop(boolean isRemoved, Runnable then) {
        stopped = true;
        whenIdle(() -> {
            LogMove left = copy;
            reset();
            if (left != null && isRemoved)
                onIo(left::discard, then);
            else {
                if (left != null)
                    left.close();
                then.run();
            }
        });
    }

    private void whenIdle(Runnable then) {
        Runnable before = onIdle;
        if (!working)
            then.run();
        else if (before == null)
            onIdle = then;
        else
            onIdle = () -> {
                before.run();
                then.run();
            };
    }

    // ---- steps

    private void step() {
        if (working)
            return;
        Runnable then = onIdle;
        onIdle = null;
        if (then != null)
            then.run();
        if (working || paused || stopped)
            return;
        try {
            advance();
        } catch (LogOfflineException e) {
            abandon();
            callbacks.offline().accept(e);
        }
    }

    private void advance() {
        LogMove now = copy;
        if (now != null && local.log.isOffline())
            abandon();
        else if (holding && now != null)
            finish(now);
        else if (now != null && !now.target().equals(wanted))
            cancel(now);
        else if (wanted == null)
            release();
        else if (now == null)
            begin(wanted);
        else
            copyNext(now);
    }

    private void begin(LogDirectory target) {
        LogStore logs = store;
        BackgroundCopyThrottle shared = throttle;
        if (logs == null || shared == null)
            return;
        if (!hasSlot && !shared.tryAcquire()) {
            stepIn(RETRY_MS);
            return;
        }
        hasSlot = true;
        LOG.info("Moving {} from {} to {}", local.partition, local.directory.path(), target.path());
        LogMove[] made = new LogMove[1];
        onIo(() -> made[0] = logs.moves().begin(local.partition.topicPartition(), local.log, target), () -> {
            copy = made[0];
            copier = new LogChunkCopier(made[0]);
            cutTo = Long.MAX_VALUE;
            cutAll = false;
            sizeInBytes = 0;
        });
    }

    private void release() {
        if (hasSlot && throttle != null)
            throttle.release();
        hasSlot = false;
        copier = null;
        sizeInBytes = 0;
    }

    private void cancel(LogMove left) {
        LOG.info("Cancelled the move of {} to {}; deleting the copy", local.partition, left.target().path());
        copy = null;
        onIo(left::discard, this::release);
    }

    // ---- copying

    private void copyNext(LogMove now) {
        LogChunkCopier piece = copier;
        BackgroundCopyThrottle shared = throttle;
        if (piece == null || shared == null || cut(now))
            return;
        long waitMs = shared.waitMs(local.context.clock().monotonicNanos());
        if (waitMs > 0) {
            stepIn(waitMs);
            return;
        }
        switch (nextChunk(now)) {
            case LogRead.Records(LogRegion region) when region.bytes() > HOLD_THRESHOLD_BYTES
                    || !local.log.isInActiveSegment(now.logEndOffset()) ->
                copy(now, piece, region);
            case LogRead.Records(LogRegion region) -> {
                region.release();
                onNearlyCopied(piece);
            }
            case LogRead.Nothing _ -> onNearlyCopied(piece);
            case LogRead.OutOfRange _ -> onIo(now.restart(local.log)::run, () -> {});
            case LogRead.Damaged(Damage damage) -> onDamage(damage);
        }
    }

    /** Truncates the copy like the log; returns whether there was anything to do. */
    private boolean cut(LogMove now) {
        long end = cutTo;
        boolean all = cutAll;
        cutTo = Long.MAX_VALUE;
        cutAll = false;
        if (all)
            onIo(now.restart(local.log)::run, () -> {});
        else if (end < now.logEndOffset())
            onIo(() -> now.truncateTo(end), () -> {});
        return working;
    }

    private void copy(LogMove now, LogChunkCopier piece, LogRegion region) {
        if (throttle != null)
            throttle.copied(region.bytes());
        long start = local.log.logStartOffset();
        long highWatermark = local.log.highWatermark();
        onIo(() -> {
            requireFreeSpace(now, region);
            piece.copy(region);
            now.updateOffsets(start, highWatermark);
        }, () -> {
            sizeInBytes = now.sizeInBytes();
            isVerifying = false;
        });
    }

    private static void requireFreeSpace(LogMove now, LogRegion region) throws IOException {
        long free = now.usableBytes();
        long spare = Math.max(SPARE_BYTES, now.target().space().reserveBytes());
        if (free - region.bytes() >= spare)
            return;
        region.release();
        throw new LogMove.LogMoveAbortedException(
                "only " + free + " bytes are free there, and " + spare + " must remain free");
    }

    private void onNearlyCopied(LogChunkCopier piece) {
        if (local.repair.isRunning()) {
            stepIn(RETRY_MS);
            return;
        }
        if (piece.unflushedBytes() > HOLD_THRESHOLD_BYTES) {
            onIo(piece::flush, () -> {});
            return;
        }
        callbacks.writeStaged().run();
        if (local.log.isOffline()) {
            abandon();
            return;
        }
        holding = true;
        working = true;
        local.commits.stop(() -> {
            working = false;
            step();
        });
    }

    // ---- replacing the log

    /** Copies the rest of a held log, and then replaces the log with the copy. */
    private void finish(LogMove now) {
        LogChunkCopier piece = copier;
        if (piece == null)
            return;
        PartitionLog log = local.log;
        switch (nextChunk(now)) {
            case LogRead.Records(LogRegion region) -> copy(now, piece, region);
            case LogRead.Nothing _ -> takeOver(now, log);
            case LogRead.OutOfRange _ -> onIo(now.restart(local.log)::run, () -> {});
            case LogRead.Damaged(Damage damage) -> onDamage(damage);
        }
    }

    private void takeOver(LogMove now, PartitionLog log) {
        if (!log.abandonDeletions()) {
            stepIn(RETRY_MS);
            return;
        }
        try {
            now.verifyComplete(log);
        } catch (LogMove.LogMoveAbortedException e) {
            fail(String.valueOf(e.getMessage()));
            return;
        }
        log.hold();
        long start = log.logStartOffset();
        long highWatermark = log.highWatermark();
        onIo(() -> {
            now.updateOffsets(start, highWatermark);
            now.replaceLog(log, local.directory);
        }, () -> onReplaced(now));
    }

    private void onReplaced(LogMove now) {
        LogDirectory from = local.directory;
        local.moved(now.completeReplacement(local.log), now.target());
        copy = null;
        wanted = wanted != null && isOwn(wanted) ? null : wanted;
        LOG.info("Moved {} from {} to {}; the log end offset is {}", local.partition, from.path(),
                now.target().path(), local.log.logEndOffset());
        endHold();
        onIo(now::cleanUp, this::release);
    }

    /** Ends the hold and appends the parked batches. */
    private void endHold() {
        if (!holding)
            return;
        holding = false;
        local.log.release();
        if (stopped) {
            parked.forEach(each -> each.refuse(ProduceResult.failed(Errors.NOT_LEADER_OR_FOLLOWER)));
            parked.clear();
            return;
        }
        local.commits.resume();
        List<ProduceRequest> waited = List.copyOf(parked);
        parked.clear();
        callbacks.resume().run();
        waited.forEach(callbacks.append());
    }

    // ---- I/O threads and failures

    private void onIo(ReplicaContext.BlockingWork work, Runnable then) {
        working = true;
        local.context.onIo(work, failure -> {
            working = false;
            if (failure == null)
                then.run();
            else
                failed(failure);
            step();
        });
    }

    /** Continues after the repair, if that is possible. */
    private void onDamage(Damage damage) {
        if (local.repair.isAwaited(damage))
            stepIn(RETRY_MS);
        else
            fail("the log is damaged: " + damage);
    }

    /**
     * Finds the next chunk. The copier verifies it, unless that has just failed: then the damage must be found here.
     */
    private LogRead nextChunk(LogMove now) {
        return isVerifying
                ? local.log.read(now.logEndOffset(), Long.MAX_VALUE, LogChunkCopier.CHUNK_BYTES, true)
                : local.log.locate(now.logEndOffset(), LogChunkCopier.CHUNK_BYTES);
    }

    private void failed(IOException failure) {
        if (failure instanceof LogChunkCopier.SourceFailed) {
            LogOfflineException offline = local.log.flushFailed(failure);
            abandon();
            callbacks.offline().accept(offline);
            return;
        }
        LogMove left = copy;
        if (left != null && left.target().failure() == null && !isVerifying) {
            isVerifying = true;
            return;
        }
        if (left != null && left.target().failure() == null) {
            fail(String.valueOf(failure.getMessage()));
            return;
        }
        LOG.error("Failed to move {}; it stays in {}: {}", local.partition, local.directory.path(),
                failure.getMessage());
        if (left != null)
            left.close();
        reset();
    }

    /** Abandons a move that cannot complete, and deletes the copy. */
    private void fail(String why) {
        LOG.error("Failed to move {}; it stays in {}: {}", local.partition, local.directory.path(), why);
        LogMove left = copy;
        reset();
        if (left != null)
            onIo(left::discard, () -> {});
    }

    /** Abandons the move because the replica's own directory has failed. The copy is kept until the next start. */
    private void abandon() {
        LOG.error("Aborted the move of {}: its log directory has failed", local.partition);
        LogMove left = copy;
        if (left != null)
            left.close();
        reset();
    }

    private void reset() {
        copy = null;
        isVerifying = false;
        wanted = null;
        release();
        endHold();
    }

    private void stepIn(long ms) {
        if (waiting)
            return;
        waiting = true;
        local.context.shard().schedule(ms, () -> {
            waiting = false;
            step();
        });
    }
}

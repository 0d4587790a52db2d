package io.tidemark.replication.replica;

import io.tidemark.common.port.IoAction;
import io.tidemark.replication.directory.LogChunkCopier;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogMove;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.MoveProgress;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a replica to another log directory (KIP-113). It copies the log in chunks while the log grows. When little is
 * left, it holds the log ({@link MoveHold}) while the rest is copied and the copy replaces the log.
 *
 * <pre>
 *   wanted --> [free slot] --> copying --> flushed, little left --> holding: copy the rest, replace --> moved
 *                                ^  |                                  |
 *                                |  +-- paused during truncation       +--> target failed: stays in its directory
 *                                +---- copy truncated or restarted
 * </pre>
 *
 * <p>It uses at most one I/O thread at a time ({@link MoveSteps}); while that runs, only the thread accesses the copy.
 * Owned by the shard.
 */
final class ReplicaMoving implements LogJob {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMoving.class);

    /** The log is held when at most this many bytes are left to copy and to flush. */
    private static final int HOLD_THRESHOLD_BYTES = LogChunkCopier.CHUNK_BYTES / 4;

    /** How long to wait, in milliseconds, before checking again for a free slot or for files that are being deleted. */
    private static final long RETRY_MS = 100;

    /** A request to move, with the node's logs and its limits for copying. */
    private record Wanted(LogDirectory target, LogStore store, BackgroundCopyThrottle throttle) {}

    private final JobContext context;
    private final LocalReplica local;
    private final MoveHold hold;
    private final MoveSteps steps;
    private final Consumer<LogOfflineException> onFailure;
    private @Nullable Wanted wanted;
    private @Nullable MoveCopy copy;

    /** The throttle of which this move occupies a slot; null if it occupies none. */
    private @Nullable BackgroundCopyThrottle slot;

    /** Whether copying the last chunk has failed, so that it is read again in search of damage. */
    private boolean isVerifying;
    private long sizeInBytes;

    /** @param onFailure called on the shard when the disk under the replica's log has failed */
    ReplicaMoving(JobContext context, LocalReplica local, MoveHold hold,
            Consumer<LogOfflineException> onFailure) {
        this.context = context;
        this.local = local;
        this.hold = hold;
        this.steps = new MoveSteps(context, this::step, this::failed);
        this.onFailure = onFailure;
    }

    /** Starts a move to a directory. If it is the replica's current directory, a running move is cancelled. */
    void moveTo(LogStore store, BackgroundCopyThrottle throttle, LogDirectory target) {
        if (target.equals(local.directory()) && !hold.isActive()) {
            wanted = null;
            if (copy == null && store.moves().unfinished(local.id().topicPartition()) != null)
                steps.onIo(() -> store.moves().deleteUnfinished(local.id().topicPartition()));
        } else {
            wanted = new Wanted(target, store, throttle);
        }
        steps.step();
    }

    /** The progress of the move, or null if there is none. */
    @Nullable
    MoveProgress progress() {
        if (wanted == null)
            return null;
        long copied = copy == null ? 0 : copy.logEndOffset();
        return new MoveProgress(wanted.target().path(), sizeInBytes,
                Math.max(0, local.log().logEndOffset() - copied));
    }

    /** Pauses copying. Never called while the log is held. */
    @Override
    public void pause(Runnable then) {
        steps.pause(then);
    }

    /** Resumes copying, after truncating the copy like the log. */
    @Override
    public void resume() {
        if (copy != null)
            copy.logTruncated(local.log());
        steps.resume();
    }

    /** Deletes the copy if the replica is removed; else the broker moves it with a new copy after its next start. */
    @Override
    public void stop(boolean isRemoved, Runnable then) {
        steps.stop(() -> {
            MoveCopy left = copy;
            reset();
            if (left != null && isRemoved) {
                steps.onIo(left.move()::discard, then);
                return;
            }
            if (left != null)
                left.move().close();
            then.run();
        });
    }

    // ---- steps

    private void step() {
        try {
            if (copy != null)
                advance(copy);
            else if (wanted != null)
                begin(wanted);
            else
                release();
        } catch (LogOfflineException e) {
            abandon();
            onFailure.accept(e);
        }
    }

    private void advance(MoveCopy now) {
        if (local.log().isOffline())
            abandon();
        else if (hold.isActive())
            finish(now);
        else if (wanted == null || !wanted.target().equals(now.target()))
            cancel(now);
        else
            copyNext(now, wanted.throttle());
    }

    private void begin(Wanted move) {
        if (slot == null && !move.throttle().tryAcquire()) {
            steps.stepIn(RETRY_MS);
            return;
        }
        slot = move.throttle();
        LOG.info("Moving {} from {} to {}", local.id(), local.directory().path(), move.target().path());
        LogMove[] made = new LogMove[1];
        steps.onIo(() -> made[0] = move.store().moves().begin(local.id().topicPartition(), local.log(),
                move.target()), () -> {
                    copy = new MoveCopy(made[0], move.throttle());
                    sizeInBytes = 0;
                });
    }

    private void release() {
        if (slot != null)
            slot.release();
        slot = null;
        sizeInBytes = 0;
    }

    private void cancel(MoveCopy left) {
        LOG.info("Cancelled the move of {} to {}; deleting the copy", local.id(), left.target().path());
        copy = null;
        steps.onIo(left.move()::discard, this::release);
    }

    // ---- copying

    private void copyNext(MoveCopy now, BackgroundCopyThrottle throttle) {
        IoAction truncation = now.takeTruncation(local.log());
        if (truncation != null) {
            steps.onIo(truncation);
            return;
        }
        long waitMs = throttle.waitMs(context.clock().monotonicNanos());
        if (waitMs > 0) {
            steps.stepIn(waitMs);
            return;
        }
        switch (local.log().attempt(steps.reader(hold.isActive()),
                () -> now.nextChunk(local.log(), isVerifying))) {
            case null -> {
                // The load takes the next step.
            }
            case LogRead.Records(LogRegion region) when region.bytes() > HOLD_THRESHOLD_BYTES
                    || !local.log().isInActiveSegment(now.logEndOffset()) ->
                copy(now, region);
            case LogRead.Records(LogRegion region) -> {
                region.release();
                onNearlyCopied(now);
            }
            case LogRead.Nothing _ -> onNearlyCopied(now);
            case LogRead.OutOfRange _ -> steps.onIo(now.restart(local.log()));
            case LogRead.Damaged(Damage damage) -> onDamage(damage);
        }
    }

    private void copy(MoveCopy now, LogRegion region) {
        steps.onIo(now.append(local.log(), region), () -> {
            sizeInBytes = now.move().sizeInBytes();
            isVerifying = false;
        });
    }

    private void onNearlyCopied(MoveCopy now) {
        if (local.repair().isRunning())
            steps.stepIn(RETRY_MS);
        else if (now.unflushedBytes() > HOLD_THRESHOLD_BYTES)
            steps.onIo(now::flush);
        else if (hold.begin())
            steps.stepAfter(local::stopFlushes);
        else
            abandon();
    }

    // ---- replacing the log

    /** Copies the rest of a held log, and then replaces the log with the copy. */
    private void finish(MoveCopy now) {
        switch (local.log().attempt(steps.reader(hold.isActive()),
                () -> now.nextChunk(local.log(), isVerifying))) {
            case null -> {
                // The load takes the next step.
            }
            case LogRead.Records(LogRegion region) -> copy(now, region);
            case LogRead.Nothing _ -> takeOver(now);
            case LogRead.OutOfRange _ -> steps.onIo(now.restart(local.log()));
            case LogRead.Damaged(Damage damage) -> onDamage(damage);
        }
    }

    private void takeOver(MoveCopy now) {
        if (!local.log().abandonDeletions()) {
            steps.stepIn(RETRY_MS);
            return;
        }
        try {
            steps.onIo(now.replacement(local.log(), local.directory()), () -> onReplaced(now));
        } catch (LogMove.LogMoveAbortedException e) {
            fail(String.valueOf(e.getMessage()));
        }
    }

    private void onReplaced(MoveCopy now) {
        LogDirectory from = local.directory();
        local.moved(now.move().completeReplacement(local.log()), now.target());
        copy = null;
        if (wanted != null && wanted.target().equals(now.target()))
            wanted = null;
        LOG.info("Moved {} from {} to {}; the log end offset is {}", local.id(), from.path(),
                now.target().path(), local.log().logEndOffset());
        hold.end(steps.isStopped());
        steps.onIo(now.move()::cleanUp, this::release);
    }

    // ---- failures

    /** Continues after the repair, if that is possible. */
    private void onDamage(Damage damage) {
        if (local.awaitRepair(damage))
            steps.stepIn(RETRY_MS);
        else
            fail("the log is damaged: " + damage);
    }

    private void failed(IOException failure) {
        if (failure instanceof LogChunkCopier.SourceFailed) {
            LogOfflineException offline = local.log().flushFailed(failure);
            abandon();
            onFailure.accept(offline);
        } else if (copy == null || copy.target().failure() != null) {
            logFailure(failure.getMessage());
            closeCopy();
        } else if (isVerifying) {
            fail(String.valueOf(failure.getMessage()));
        } else {
            isVerifying = true;
        }
    }

    /** Abandons a move that cannot complete, and deletes the copy. */
    private void fail(String why) {
        logFailure(why);
        MoveCopy left = copy;
        reset();
        if (left != null)
            steps.onIo(left.move()::discard);
    }

    private void logFailure(@Nullable String why) {
        LOG.error("Failed to move {}; it stays in {}: {}", local.id(), local.directory().path(), why);
    }

    /** Abandons the move because the replica's own directory has failed. */
    private void abandon() {
        LOG.error("Aborted the move of {}: its log directory has failed", local.id());
        closeCopy();
    }

    /** Ends the move, and leaves the files of the copy until the next start. */
    private void closeCopy() {
        if (copy != null)
            copy.move().close();
        reset();
    }

    private void reset() {
        copy = null;
        isVerifying = false;
        wanted = null;
        release();
        hold.end(steps.isStopped());
    }
}

package io.tidemark.replication.replica;

import io.tidemark.common.port.IoAction;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.directory.LogChunkCopier;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogMove;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.pages.ReadPriority;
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
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a replica to another log directory (KIP-113). It copies the log in chunks while the log grows. When little is
 * left, it holds the log while the rest is copied and the copy replaces the log. Meanwhile no flush runs, produced
 * batches are parked, and the replica is not truncated, fetched for or assigned a new role.
 *
 * <pre>
 *   wanted --> [free slot] --> copying --> flushed, little left --> holding: copy the rest, replace --> moved
 *                                ^  |                                  |
 *                                |  +-- paused during truncation       +--> target failed: stays in its directory
 *                                +---- copy truncated or restarted
 * </pre>
 *
 * <p>It takes one step at a time: the next begins when the blocking work of the last has returned, unless the move is
 * paused or stopped. While that work runs on an I/O thread, only the thread accesses the copy. Owned by the shard.
 */
public final class ReplicaMoving implements LogJob {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMoving.class);

    /** The log is held when at most this many bytes are left to copy and to flush. */
    private static final int HOLD_THRESHOLD_BYTES = LogChunkCopier.CHUNK_BYTES / 4;

    /** How long to wait, in milliseconds, before checking again for a free slot or for files that are being deleted. */
    private static final long RETRY_MS = 100;

    /** A request to move, with the node's logs and its limits for copying. */
    private record Wanted(LogDirectory target, LogStore store, BackgroundCopyThrottle throttle) {}

    private final JobContext context;
    private final LocalReplica local;
    private final LogJobs.Owner owner;
    private @Nullable Wanted wanted;
    private @Nullable MoveCopy copy;

    /** The throttle of which this move occupies a slot; null if it occupies none. */
    private @Nullable BackgroundCopyThrottle slot;

    /** Whether copying the last chunk has failed, so that it is read again in search of damage. */
    private boolean isVerifying;
    private long sizeInBytes;

    private boolean isHolding;
    private final List<ProduceRequest> parked = new ArrayList<>(0);

    /** Whether the blocking work of a step runs, and what to do when it has returned. */
    private boolean isWorking;
    private @Nullable Runnable onIdle;
    private boolean isScheduled;
    private boolean isPaused;
    private boolean isStopped;

    ReplicaMoving(JobContext context, LocalReplica local, LogJobs.Owner owner) {
        this.context = context;
        this.local = local;
        this.owner = owner;
    }

    /** Starts a move to a directory. If it is the replica's current directory, a running move is cancelled. */
    void moveTo(LogStore store, BackgroundCopyThrottle throttle, LogDirectory target) {
        if (target.equals(local.directory()) && !isHolding) {
            wanted = null;
            if (copy == null && store.moves().unfinished(local.id().topicPartition()) != null)
                onIo(() -> store.moves().deleteUnfinished(local.id().topicPartition()));
        } else {
            wanted = new Wanted(target, store, throttle);
        }
        step();
    }

    /** The progress of the move, or null if there is none. */
    public @Nullable MoveProgress progress() {
        if (wanted == null)
            return null;
        long copied = copy == null ? 0 : copy.logEndOffset();
        return new MoveProgress(wanted.target().path(), sizeInBytes,
                Math.max(0, local.log().logEndOffset() - copied));
    }

    /** Returns whether the move is about to complete. Until it has, batches go to {@link #park} instead of the log. */
    public boolean isHolding() {
        return isHolding;
    }

    /** Keeps a batch until the move has completed, or refuses it if too many wait. */
    public void park(ProduceRequest request) {
        if (parked.size() < context.limits().maxWaitingProduces())
            parked.add(request);
        else
            request.refuse(ProduceResult.failed(Errors.REQUEST_TIMED_OUT));
    }

    /** Pauses copying. Never called while the log is held. */
    @Override
    public void pause(Runnable then) {
        isPaused = true;
        whenIdle(then);
    }

    /** Resumes copying, after truncating the copy like the log. */
    @Override
    public void resume() {
        if (copy != null)
            copy.logTruncated(local.log());
        isPaused = false;
        step();
    }

    /** Deletes the copy if the replica is removed; else the broker moves it with a new copy after its next start. */
    @Override
    public void stop(boolean isRemoved, Runnable then) {
        isStopped = true;
        whenIdle(() -> {
            MoveCopy left = copy;
            reset();
            if (left != null && isRemoved) {
                onIo(left.move()::discard, then);
                return;
            }
            if (left != null)
                left.move().close();
            then.run();
        });
    }

    // ---- steps

    private void nextStep() {
        try {
            if (copy != null)
                advance(copy);
            else if (wanted != null)
                begin(wanted);
            else
                release();
        } catch (LogOfflineException e) {
            abandon();
            owner.goOffline(e);
        }
    }

    private void advance(MoveCopy now) {
        if (local.log().isOffline())
            abandon();
        else if (isHolding)
            finish(now);
        else if (wanted == null || !wanted.target().equals(now.target()))
            cancel(now);
        else
            copyNext(now, wanted.throttle());
    }

    private void begin(Wanted move) {
        if (slot == null && !move.throttle().tryAcquire()) {
            stepIn(RETRY_MS);
            return;
        }
        slot = move.throttle();
        LOG.info("Moving {} from {} to {}", local.id(), local.directory().path(), move.target().path());
        LogMove[] made = new LogMove[1];
        onIo(() -> made[0] = move.store().moves().begin(local.id().topicPartition(), local.log(),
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
        onIo(left.move()::discard, this::release);
    }

    // ---- copying

    private void copyNext(MoveCopy now, BackgroundCopyThrottle throttle) {
        IoAction truncation = now.takeTruncation(local.log());
        if (truncation != null) {
            onIo(truncation);
            return;
        }
        long waitMs = throttle.waitMs(context.clock().monotonicNanos());
        if (waitMs > 0) {
            stepIn(waitMs);
            return;
        }
        switch (nextChunk(now)) {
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
            case LogRead.OutOfRange _ -> onIo(now.restart(local.log()));
            case LogRead.Damaged(Damage damage) -> onDamage(damage);
        }
    }

    /** Returns null if the chunk must be loaded first. That load is urgent if appends wait for the move. */
    private @Nullable LogRead nextChunk(MoveCopy now) {
        ColdReader reader = isHolding ? new ColdReader(this, ReadPriority.LIVE, this::step)
                : ColdReader.background(this::step);
        return local.log().attempt(reader, () -> now.nextChunk(local.log(), isVerifying));
    }

    private void copy(MoveCopy now, LogRegion region) {
        onIo(now.append(local.log(), region), () -> {
            sizeInBytes = now.move().sizeInBytes();
            isVerifying = false;
        });
    }

    private void onNearlyCopied(MoveCopy now) {
        if (local.repair().isRunning())
            stepIn(RETRY_MS);
        else if (now.unflushedBytes() > HOLD_THRESHOLD_BYTES)
            onIo(now::flush);
        else if (beginHold())
            stepAfter(local::stopFlushes);
        else
            abandon();
    }

    // ---- replacing the log

    /** Writes the staged batches and holds the log. Returns false, without a hold, if the log is offline then. */
    private boolean beginHold() {
        owner.endTurn();
        isHolding = !local.log().isOffline();
        return isHolding;
    }

    /** Ends the hold, if there is one, and appends the parked batches, or refuses them if the replica has stopped. */
    private void endHold() {
        if (!isHolding)
            return;
        isHolding = false;
        local.log().release();
        if (isStopped) {
            parked.forEach(each -> each.refuse(ProduceResult.failed(Errors.NOT_LEADER_OR_FOLLOWER)));
            parked.clear();
            return;
        }
        local.resumeFlushes();
        List<ProduceRequest> waited = List.copyOf(parked);
        parked.clear();
        owner.resume();
        waited.forEach(owner::append);
    }

    /** Copies the rest of a held log, and then replaces the log with the copy. */
    private void finish(MoveCopy now) {
        switch (nextChunk(now)) {
            case null -> {
                // The load takes the next step.
            }
            case LogRead.Records(LogRegion region) -> copy(now, region);
            case LogRead.Nothing _ -> takeOver(now);
            case LogRead.OutOfRange _ -> onIo(now.restart(local.log()));
            case LogRead.Damaged(Damage damage) -> onDamage(damage);
        }
    }

    private void takeOver(MoveCopy now) {
        if (!local.log().abandonDeletions()) {
            stepIn(RETRY_MS);
            return;
        }
        try {
            onIo(now.replacement(local.log(), local.directory()), () -> onReplaced(now));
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
        endHold();
        onIo(now.move()::cleanUp, this::release);
    }

    // ---- failures

    /** Continues after the repair, if that is possible. */
    private void onDamage(Damage damage) {
        if (local.awaitRepair(damage))
            stepIn(RETRY_MS);
        else
            fail("the log is damaged: " + damage);
    }

    private void failed(IOException failure) {
        if (failure instanceof LogChunkCopier.SourceFailed) {
            LogOfflineException offline = local.log().flushFailed(failure);
            abandon();
            owner.goOffline(offline);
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
            onIo(left.move()::discard);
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
        endHold();
    }

    // ---- one step at a time

    /** Takes the next step, if that is allowed now. */
    private void step() {
        if (isWorking)
            return;
        Runnable then = onIdle;
        onIdle = null;
        if (then != null)
            then.run();
        if (!isWorking && !isPaused && !isStopped)
            nextStep();
    }

    private void stepIn(long ms) {
        if (isScheduled)
            return;
        isScheduled = true;
        context.shard().schedule(ms, () -> {
            isScheduled = false;
            step();
        });
    }

    /** Takes no step until {@code operation} has run its argument. */
    private void stepAfter(Consumer<Runnable> operation) {
        isWorking = true;
        operation.accept(() -> {
            isWorking = false;
            step();
        });
    }

    /** Runs work on an I/O thread, and the next step afterwards. */
    private void onIo(IoAction work) {
        onIo(work, () -> {});
    }

    /** @param then runs on the shard before the next step, if the work has succeeded */
    private void onIo(IoAction work, Runnable then) {
        isWorking = true;
        context.onIo(work, failure -> {
            isWorking = false;
            if (failure == null)
                then.run();
            else
                failed(failure);
            step();
        });
    }

    private void whenIdle(Runnable then) {
        Runnable before = onIdle;
        if (!isWorking)
            then.run();
        else if (before == null)
            onIdle = then;
        else
            onIdle = () -> {
                before.run();
                then.run();
            };
    }
}

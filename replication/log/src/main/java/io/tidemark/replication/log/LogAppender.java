package io.tidemark.replication.log;

import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.producer.CompletedTransaction;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.replication.record.AppendOutcome.Refused;
import io.tidemark.replication.record.FollowerChecks;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Appends batches to the end of a log. Batches are validated, get their offsets and are staged; {@link #write} then
 * writes everything that was staged in one iteration of the event loop with one gathering write, and advances the log
 * end offset afterwards. A write that fails takes the log offline, so no reader can reach a partially written batch.
 * Owned by the log's thread.
 */
final class LogAppender {
    /** The maximal number of staged batches; when it is reached they are written immediately. */
    static final int MAX_STAGED_BATCHES = 256;

    private static final ByteBuffer[] NONE = {};
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);
    private static final int FIRST_CAPACITY = 8;
    private static final long UNKNOWN = -1;

    private final LogState state;
    private ByteBuffer[] staged = NONE;
    private int stagedCount;
    private long nextOffset;
    private long rollJitterMs;

    /** The wall-clock time at which the active segment got its first batch. */
    private long filledSinceMs = UNKNOWN;

    LogAppender(LogState state) {
        this.state = state;
        this.nextOffset = state.logEndOffset;
    }

    /** The base offset of the next batch. */
    long nextOffset() {
        return nextOffset;
    }

    AppendOutcome appendAsLeader(ByteBuffer bytes, int leaderEpoch, AppendOrigin origin, RecordBatch batch)
            throws IOException {
        Refused refused = BatchChecks.checkFrame(bytes);
        if (refused != null)
            return refused;
        batch.wrap(bytes, bytes.position());
        long nowMs = state.environment().clock().wallMs();
        refused = BatchChecks.check(batch, origin, state.config, nowMs);
        if (refused != null)
            return refused;
        AppendOutcome notAppended = checkProducer(batch, origin);
        return notAppended == null ? appendAccepted(bytes, leaderEpoch, batch, nowMs) : notAppended;
    }

    private @Nullable AppendOutcome checkProducer(RecordBatch batch, AppendOrigin origin) {
        return switch (origin) {
            case CLIENT -> state.producers.check(batch);
            case COORDINATOR -> batch.isControl() ? null
                    : state.producers.checkFromCoordinator(batch);
            case MARKER -> state.producers.checkMarker(batch, 1);
            case LATER_MARKER -> state.producers.checkMarker(batch, 2);
        };
    }

    private Appended appendAccepted(ByteBuffer bytes, int leaderEpoch, RecordBatch batch, long nowMs)
            throws IOException {
        long first = nextOffset;
        boolean logAppendTime = state.config.acceptance().logAppendTime();
        batch.setBaseOffset(first);
        batch.setLeaderEpoch(leaderEpoch);
        if (logAppendTime)
            batch.setLogAppendTime(nowMs);
        state.epochs.assign(leaderEpoch, first);
        if (mustRoll(batch, nowMs))
            roll();
        take(batch, nowMs);
        stage(bytes);
        return new Appended(first, nextOffset - 1, logAppendTime ? nowMs : RecordBatch.NO_TIMESTAMP);
    }

    /**
     * Appends batches from a leader, which have their offsets and epochs already. Ignores a partial batch at the end.
     */
    AppendOutcome appendAsFollower(ByteBuffer bytes, RecordBatch batch) throws IOException {
        int end = FollowerChecks.wholeBatches(bytes, batch);
        Refused refused = FollowerChecks.check(bytes, end, batch, nextOffset, state.epochs.latestEpoch());
        if (refused != null)
            return refused;
        long first = batch.wrap(bytes, bytes.position()).baseOffset();
        long nowMs = state.environment().clock().wallMs();
        int runStart = bytes.position();
        for (int at = runStart; at < end; at += batch.sizeInBytes()) {
            batch.wrap(bytes, at);
            if (batch.baseOffset() > nextOffset)
                state.allowGaps();
            // Compaction may have removed the first records of the epoch from the leader's log.
            if (batch.leaderEpoch() >= 0)
                state.epochs.assign(batch.leaderEpoch(), nextOffset);
            if (mustRoll(batch, nowMs)) {
                if (at > runStart)
                    stage(bytes.slice(runStart, at - runStart));
                runStart = at;
                roll();
            }
            take(batch, nowMs);
        }
        stage(bytes.slice(runStart, end - runStart));
        return new Appended(first, nextOffset - 1, RecordBatch.NO_TIMESTAMP);
    }

    private void take(RecordBatch batch, long nowMs) throws IOException {
        Segment active = state.segments.active();
        if (active.size() == 0)
            filledSinceMs = nowMs;
        active.stage(batch, state.config.rolling().indexIntervalBytes());
        CompletedTransaction completed = state.updateProducers(batch);
        state.producers.updateLastUsed(batch, nowMs);
        if (completed != null && completed.isAborted())
            AbortedTransactions.add(state, completed);
        nextOffset = batch.nextOffset();
    }

    private void stage(ByteBuffer bytes) throws IOException {
        if (stagedCount == staged.length) {
            ByteBuffer[] larger = new ByteBuffer[Math.max(FIRST_CAPACITY, 2 * stagedCount)];
            System.arraycopy(staged, 0, larger, 0, stagedCount);
            staged = larger;
        }
        staged[stagedCount++] = bytes;
        if (stagedCount == MAX_STAGED_BATCHES)
            write();
    }

    /** Writes the staged batches; their buffers may be reused afterwards. */
    void write() throws IOException {
        if (stagedCount == 0)
            return;
        Segment active = state.segments.active();
        active.write(staged, stagedCount);
        for (int i = 0; i < stagedCount; i++) staged[i] = EMPTY;
        stagedCount = 0;
        state.changedSinceOpen = true;
        if (state.recoveryPoint == state.logEndOffset) {
            state.unflushedSinceNanos = state.environment().clock().monotonicNanos();
        }
        if (active.writtenSize() != active.size() || nextOffset <= state.logEndOffset) {
            throw state.environment().faultHandler().handleFault("after a write " + active.path() + " has "
                    + active.writtenSize() + " bytes instead of " + active.size()
                    + ", and its log would end at "
                    + nextOffset + " after " + state.logEndOffset, null);
        }
        state.logEndOffset = nextOffset;
    }

    private boolean mustRoll(RecordBatch batch, long nowMs) throws IOException {
        Segment active = state.segments.active();
        LogConfig.Rolling rolling = state.config.rolling();
        if (active.isFull(batch.sizeInBytes(), batch.lastOffset(), rolling.segmentBytes(),
                rolling.segmentIndexBytes()))
            return true;
        if (active.size() == 0)
            return false;
        long first = active.timestamps().first();
        long newest = batch.maxOrBaseTimestamp();
        long age = first < 0 || newest < 0 ? nowMs - filledSinceMs(nowMs) : newest - first;
        return age > rolling.segmentMs() - rollJitterMs;
    }

    /**
     * Rolls the active segment if {@code segment.ms} have passed since it got its first batch. Record timestamps do not
     * count here, otherwise old records that arrive slowly would each get a segment of their own; they are used only
     * for a segment that an earlier process has begun, since nothing else is known of it.
     */
    void rollIfAged(long nowMs) throws IOException {
        Segment active = state.segments.active();
        if (active.size() == 0)
            return;
        if (nowMs - filledSinceMs(nowMs) > state.config.rolling().segmentMs() - rollJitterMs)
            roll();
    }

    private long filledSinceMs(long nowMs) throws IOException {
        if (filledSinceMs == UNKNOWN) {
            long first = state.segments.active().timestamps().first();
            filledSinceMs = first < 0 ? nowMs : Math.min(nowMs, first);
        }
        return filledSinceMs;
    }

    /** Closes the active segment and creates a new one at the next offset. */
    void roll() throws IOException {
        write();
        state.segments.active().seal();
        state.takeSnapshot(nextOffset);
        Segment fresh = new Segment(state.files, nextOffset, 0);
        fresh.openLog(true);
        state.segments.add(fresh);
        state.hasDirectoryChanged = true;
        long jitter = Math.min(state.config.rolling().segmentJitterMs(), state.config.rolling().segmentMs());
        rollJitterMs = jitter <= 0 ? 0 : Math.floorMod(state.environment().randomness().nextLong(), jitter);
    }

    /** Continues after the log was truncated or emptied; nothing may be staged. */
    void restart() {
        if (stagedCount > 0)
            throw new IllegalStateException(stagedCount + " batches are staged");
        nextOffset = state.logEndOffset;
        filledSinceMs = UNKNOWN;
    }

    /** Frees memory if nothing is staged. */
    void trim() {
        if (stagedCount == 0)
            staged = NONE;
    }
}

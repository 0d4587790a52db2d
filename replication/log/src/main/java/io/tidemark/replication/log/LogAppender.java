package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.replication.record.AppendOutcome.Refused;
import io.tidemark.replication.record.FollowerChecks;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * Appends batches to the end of a log. Batches are validated, get their offsets and are staged; {@link #write} then
 * writes everything that was staged in one iteration of the event loop with one gathering write, and advances the log
 * end offset afterwards. A write that fails takes the log offline, so no reader can reach a partially written batch.
 * Owned by the log's thread.
 */
final class LogAppender {
    /** The maximal number of staged batches; when it is reached they are written immediately. */
    static final int MAX_STAGED_BATCHES = 256;

    /** Half of the offsets that a segment's index can address; the other half is for the batch after the gap. */
    private static final int MAX_GAP_IN_SEGMENT = 1 << 30;

    private static final ByteBuffer[] NONE = {};
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);
    private static final ByteBuffer BLANK_HEADER = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
    private static final int FIRST_CAPACITY = 8;
    private static final long UNKNOWN = -1;

    private final SegmentFiles files;
    private final SegmentList segments;
    private final LeaderEpochs epochs;
    private final OffsetBounds offsets;
    private final UnsyncedChanges unsynced;
    private final LogIntegrity integrity;
    private final LogProducers producers;
    private final Supplier<LogConfig> config;

    /** The view of the batch that is being appended. */
    private final RecordBatch batch = new RecordBatch();

    private ByteBuffer[] staged = NONE;
    private int stagedCount;
    private long nextOffset;
    private long rollJitterMs;

    /** The wall-clock time at which the active segment got its first batch. */
    private long filledSinceMs = UNKNOWN;

    LogAppender(SegmentFiles files, SegmentList segments, LeaderEpochs epochs, OffsetBounds offsets,
            UnsyncedChanges unsynced, LogIntegrity integrity, LogProducers producers,
            Supplier<LogConfig> config) {
        this.files = files;
        this.segments = segments;
        this.epochs = epochs;
        this.offsets = offsets;
        this.unsynced = unsynced;
        this.integrity = integrity;
        this.producers = producers;
        this.config = config;
    }

    /** The base offset of the next batch. */
    long nextOffset() {
        return nextOffset;
    }

    AppendOutcome appendAsLeader(ByteBuffer bytes, int leaderEpoch, AppendOrigin origin)
            throws IOException {
        try {
            return checkAndAppend(bytes, leaderEpoch, origin);
        } finally {
            batch.wrap(BLANK_HEADER, 0); // Otherwise each partition would keep its last batch in memory.
        }
    }

    private AppendOutcome checkAndAppend(ByteBuffer bytes, int leaderEpoch, AppendOrigin origin)
            throws IOException {
        Refused refused = BatchChecks.checkFrame(bytes);
        if (refused != null)
            return refused;
        batch.wrap(bytes, bytes.position());
        long nowMs = files.environment().clock().wallMs();
        refused = BatchChecks.check(batch, origin, config.get(), nowMs);
        if (refused != null)
            return refused;
        producers.enterEraOf(leaderEpoch);
        AppendOutcome notAppended = producers.check(batch, origin);
        return notAppended == null ? appendAccepted(bytes, leaderEpoch, nowMs) : notAppended;
    }

    /** As {@link PartitionLog#isDuplicate}. */
    boolean isDuplicate(ByteBuffer bytes) {
        return BatchChecks.checkFrame(bytes) == null && producers.check(batch.wrap(bytes, bytes.position()),
                AppendOrigin.CLIENT) instanceof AppendOutcome.Duplicate;
    }

    private Appended appendAccepted(ByteBuffer bytes, int leaderEpoch, long nowMs)
            throws IOException {
        long first = nextOffset;
        boolean logAppendTime = config.get().acceptance().logAppendTime();
        batch.setBaseOffset(first);
        batch.setLeaderEpoch(leaderEpoch);
        if (logAppendTime)
            batch.setLogAppendTime(nowMs);
        epochs.assign(leaderEpoch, first);
        if (mustRoll(nowMs))
            roll();
        take(nowMs);
        producers.appended(batch, nowMs);
        stage(bytes);
        return new Appended(first, nextOffset - 1, logAppendTime ? nowMs : RecordBatch.NO_TIMESTAMP);
    }

    /**
     * Appends batches from a leader, which have their offsets and epochs already. Ignores a partial batch at the end.
     */
    AppendOutcome appendAsFollower(ByteBuffer bytes) throws IOException {
        int end = FollowerChecks.wholeBatches(bytes, batch);
        Refused refused = FollowerChecks.check(bytes, end, batch, nextOffset, epochs.latestEpoch());
        if (refused != null)
            return refused;
        long first = batch.wrap(bytes, bytes.position()).baseOffset();
        long nowMs = files.environment().clock().wallMs();
        int runStart = bytes.position();
        for (int at = runStart; at < end; at += batch.sizeInBytes()) {
            batch.wrap(bytes, at);
            if (batch.baseOffset() > nextOffset)
                integrity.copyGap();
            // Compaction may have removed the first records of the epoch from the leader's log.
            if (batch.leaderEpoch() >= 0)
                epochs.assign(batch.leaderEpoch(), nextOffset);
            if (isBeyondIndex() || mustRoll(nowMs)) {
                if (at > runStart)
                    stage(bytes.slice(runStart, at - runStart));
                runStart = at;
                rollForCopy();
            }
            take(nowMs);
            producers.replicated(batch, nowMs, config.get().producerIdExpirationMs());
        }
        stage(bytes.slice(runStart, end - runStart));
        return new Appended(first, nextOffset - 1, RecordBatch.NO_TIMESTAMP);
    }

    /** Whether the gap before the batch is so wide that an index from the next offset on cannot address it. */
    private boolean isBeyondIndex() {
        return batch.baseOffset() - nextOffset > MAX_GAP_IN_SEGMENT;
    }

    private void rollForCopy() throws IOException {
        write();
        if (isBeyondIndex())
            nextOffset = batch.baseOffset();
        roll();
    }

    private void take(long nowMs) throws IOException {
        Segment active = segments.active();
        if (active.size() == 0)
            filledSinceMs = nowMs;
        active.stage(batch, config.get().rolling().indexIntervalBytes());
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
        Segment active = segments.active();
        active.write(staged, stagedCount);
        for (int i = 0; i < stagedCount; i++) staged[i] = EMPTY;
        stagedCount = 0;
        unsynced.recordsWritten(offsets.isFlushed());
        if (active.writtenSize() != active.size() || !offsets.advanceLogEndOffset(nextOffset)) {
            throw files.environment().faultHandler().handleFault("after a write " + active.path() + " has "
                    + active.writtenSize() + " bytes instead of " + active.size()
                    + ", and its log would end at "
                    + nextOffset + " after " + offsets.logEndOffset(), null);
        }
        if (!files.environment().hasTails())
            offsets.advanceStoredOffset(nextOffset);
    }

    private boolean mustRoll(long nowMs) throws IOException {
        Segment active = segments.active();
        LogConfig.Rolling rolling = config.get().rolling();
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
        Segment active = segments.active();
        if (active.size() == 0)
            return;
        if (nowMs - filledSinceMs(nowMs) > config.get().rolling().segmentMs() - rollJitterMs)
            roll();
    }

    private long filledSinceMs(long nowMs) throws IOException {
        if (filledSinceMs == UNKNOWN) {
            long first = segments.active().timestamps().first();
            filledSinceMs = first < 0 ? nowMs : Math.min(nowMs, first);
        }
        return filledSinceMs;
    }

    /** Closes the active segment and creates a new one at the next offset. */
    void roll() throws IOException {
        write();
        segments.active().seal();
        producers.takeSnapshot(nextOffset);
        Segment fresh = new Segment(files, nextOffset, 0);
        fresh.openLog(true);
        segments.add(fresh);
        unsynced.directoryChanged();
        LogConfig.Rolling rolling = config.get().rolling();
        long jitter = Math.min(rolling.segmentJitterMs(), rolling.segmentMs());
        rollJitterMs = jitter <= 0 ? 0 : Math.floorMod(files.environment().randomness().nextLong(), jitter);
    }

    /** Continues at the end of a log that was opened, truncated or emptied; nothing may be staged. */
    void restart() {
        if (stagedCount > 0)
            throw new IllegalStateException(stagedCount + " batches are staged");
        nextOffset = offsets.logEndOffset();
        filledSinceMs = UNKNOWN;
    }

    /** Frees memory if nothing is staged. */
    void trim() {
        if (stagedCount == 0)
            staged = NONE;
    }
}

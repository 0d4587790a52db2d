package io.tidemark.replication.log;

import io.tidemark.common.budget.MemoryAccount;
import io.tidemark.common.id.Era;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.producer.CompletedTransaction;
import io.tidemark.replication.producer.DerivedProducerIds;
import io.tidemark.replication.producer.ProducerBudget;
import io.tidemark.replication.producer.ProducerSnapshot;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.ProducerStates;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.InvalidRecordException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the producer states of a log in step with its batches, through appends, truncations and repairs, and takes the
 * snapshots from which they are restored. Reports their size to the node's {@link ProducerBudget}. Owned by the log's thread; restoring blocks.
 */
final class LogProducers {
    private static final Logger LOG = LoggerFactory.getLogger(LogProducers.class);

    /** An expiry reads all states, so a follower's next one waits until they have grown by this part. */
    private static final int EXPIRY_GROWTH_DIVISOR = 8;

    /** The least pause between two expiries in a partition that has no room for another key. */
    private static final int KEY_EXPIRY_PAUSE_MS = 5_000;

    private final ProducerStates states = new ProducerStates();
    private final SegmentFiles files;
    private final SegmentList segments;
    private final OffsetBounds offsets;
    private final AbortedTransactions aborted;
    private final UnsyncedChanges unsynced;

    /** These are null until the log belongs to an owner with a budget. */
    private @Nullable ProducerBudget budget;
    private @Nullable MemoryAccount memory;
    private @Nullable MemoryAccount keyMemory;
    private int countAfterExpiry;
    private int keysAfterExpiry;
    private long nextKeyExpiryMs = Long.MIN_VALUE;

    LogProducers(SegmentFiles files, SegmentList segments, OffsetBounds offsets, AbortedTransactions aborted,
            UnsyncedChanges unsynced) {
        this.files = files;
        this.segments = segments;
        this.offsets = offsets;
        this.aborted = aborted;
        this.unsynced = unsynced;
    }

    /** The states, for reading only. */
    ProducerStates states() {
        return states;
    }

    long lastStableOffset() {
        return states.lastStableOffset(offsets.logStartOffset(), offsets.highWatermark());
    }

    /** Forgets the producers of other eras, before a leader checks a batch against them. */
    void enterEraOf(int leaderEpoch) {
        if (Era.of(leaderEpoch) == states.era() || states.producerIdCount() == 0)
            return;
        states.enter(Era.of(leaderEpoch));
        reportSize();
    }

    /** Returns why a batch is not appended, or null if it is the next one of its producer. */
    @Nullable
    AppendOutcome check(RecordBatch batch, AppendOrigin origin) {
        return switch (origin) {
            case CLIENT -> states.check(batch);
            case COORDINATOR -> batch.isControl() ? null : states.checkFromCoordinator(batch);
            case MARKER -> states.checkMarker(batch, 1);
            case LATER_MARKER -> states.checkMarker(batch, 2);
        };
    }

    /** Applies a batch that was staged in the active segment. */
    void appended(RecordBatch batch, long nowMs) throws IOException {
        if (!batch.hasProducerId())
            return;
        int before = states.producerIdCount();
        apply(batch, segments.active());
        states.updateLastUsed(batch, nowMs);
        if (budget != null && states.producerIdCount() != before)
            budget.onAdded(batch.producerId());
        reportSize();
    }

    /**
     * Applies a batch of another replica. A follower that copies an old log would keep each of its producers for another
     * {@code expirationMs}, and the heap may not hold them all. Far beyond the budget they therefore expire by their
     * timestamps, as after a recovery.
     */
    void replicated(RecordBatch batch, long nowMs, int expirationMs) throws IOException {
        if (!batch.hasProducerId())
            return;
        if (DerivedProducerIds.isKey(batch.producerId())) {
            replicatedKey(batch, nowMs);
            return;
        }
        if (budget == null || !budget.isFarExceeded()) {
            appended(batch, nowMs);
            return;
        }
        appended(batch, Math.min(nowMs, batch.maxOrBaseTimestamp()));
        if (states.producerIdCount() - countAfterExpiry > countAfterExpiry / EXPIRY_GROWTH_DIVISOR)
            expire(expirationMs);
    }

    /** The keys of an old log expire by their timestamps, since they would take the room of new ones after an election. */
    private void replicatedKey(RecordBatch batch, long nowMs) throws IOException {
        appended(batch, DerivedProducerIds.hasSendersTime(batch.producerId()) ? nowMs
                : Math.min(nowMs, batch.maxOrBaseTimestamp()));
        if (budget != null && budget.hasManyKeys()
                && states.keyCount() - keysAfterExpiry > keysAfterExpiry / EXPIRY_GROWTH_DIVISOR)
            expireKeys();
    }

    /** Applies the next batch of the log, and indexes the transaction that it aborts. */
    void apply(RecordBatch batch, Segment segment) throws IOException {
        CompletedTransaction completed;
        try {
            completed = states.append(batch);
        } catch (InvalidRecordException e) {
            LOG.error("A control batch in {} is not a transaction marker: {}", files.directory(),
                    e.getMessage());
            return;
        }
        if (completed != null && completed.isAborted())
            aborted.add(segment, completed);
    }

    void onHighWatermark() {
        states.onHighWatermark(offsets.highWatermark());
    }

    void onSegmentsRemoved() {
        states.truncateFromStart(offsets.logStartOffset());
    }

    /** Removes the producers that have written nothing for a time; returns their number. */
    int expire(int afterMs) {
        int expired = expireKeys() + states.expire(files.environment().clock().agreedMs(), afterMs);
        countAfterExpiry = states.producerIdCount();
        reportSize();
        return expired;
    }

    private int expireKeys() {
        if (budget == null)
            return 0;
        int expired = states.expireKeys(files.environment().clock().agreedMs(), budget.keyExpirationMs());
        keysAfterExpiry = states.keyCount();
        reportSize();
        return expired;
    }

    /** Takes a snapshot, which the next flush will encode and write. */
    void takeSnapshot(long offset) {
        unsynced.addSnapshot(offset, states.copy());
    }

    // ---- memory

    /**
     * Counts the states in a budget from now on, unless they are counted already.
     *
     * <p>A recovery restores all producers of the segments that it reads, also those that had expired. They normally
     * stay until the next check, but may be more than the heap can hold for all logs.
     */
    void countIn(@Nullable ProducerBudget nodeBudget, int expirationMs) {
        if (budget != null || nodeBudget == null)
            return;
        budget = nodeBudget;
        memory = nodeBudget.newAccount();
        keyMemory = nodeBudget.newKeyAccount();
        nodeBudget.onAdded(states.highestProducerId());
        expireKeys();
        reportSize();
        if (nodeBudget.isFarExceeded())
            expire(expirationMs);
    }

    /** Returns whether a client's producer has a state here, or may get one. */
    boolean hasRoomFor(long producerId) {
        return budget == null || states.contains(producerId)
                || ((!DerivedProducerIds.isKey(producerId) || hasRoomForKey()) && budget.admits(producerId));
    }

    /** An expiry reads all states, so a partition that stays full does not run one for each refusal. */
    private boolean hasRoomForKey() {
        long nowMs = files.environment().clock().monotonicMs();
        if (states.keyCount() >= ProducerStates.MAX_KEYS && nowMs >= nextKeyExpiryMs) {
            nextKeyExpiryMs = nowMs + KEY_EXPIRY_PAUSE_MS;
            expireKeys();
        }
        return states.keyCount() < ProducerStates.MAX_KEYS;
    }

    /** Touches the node's counters only if the size has changed. Keys and producers share a table, and its size. */
    private void reportSize() {
        if (memory == null || keyMemory == null)
            return;
        long bytes = states.sizeInBytes();
        long ofKeys = states.keyCount() == 0 ? 0 : bytes * states.keyCount() / states.producerIdCount();
        memory.set(bytes - ofKeys);
        keyMemory.set(ofKeys);
    }

    /** Returns the memory to the budget, when the log is dropped. */
    void release() {
        if (memory != null)
            memory.close();
        if (keyMemory != null)
            keyMemory.close();
    }

    // ---- restoring

    /** Restores the states before the offset {@code end} from the snapshots and the batches. */
    void restore(long end) throws IOException {
        ProducerReplay.restore(files, segments, states, end);
        reportSize();
    }

    /**
     * Loads the snapshot that a clean shutdown has taken at the log's end, or restores the states if it is damaged.
     *
     * @param snapshot its content; null if it is in its file
     */
    void load(long end, @Nullable ByteBuffer snapshot) throws IOException {
        try {
            if (snapshot == null)
                files.producerSnapshots().read(end, states);
            else
                ProducerSnapshot.decode(files.directory(), end, snapshot, states);
        } catch (CorruptStateFileException e) {
            restore(end);
        }
    }

    /** Applies the offsets of a log that was opened to its restored states. */
    void opened() {
        states.endTransactionsBelow(offsets.cleanedUpTo());
        if (offsets.isFlushed())
            offsets.advanceDecidedUpTo(states.decidedUpTo(offsets.logEndOffset()));
        onHighWatermark();
    }

    /**
     * Restores the states and the transaction indexes after a batch at {@code offset} has become readable. The
     * snapshots that were taken after it lack its effects.
     */
    void restoreAfterRepair(long offset) throws IOException {
        files.producerSnapshots().deleteAbove(offset);
        unsynced.dropSnapshotsAbove(offset);
        for (int i = Math.max(0, segments.floor(offset)); i < segments.count(); i++)
            aborted.rebuild(segments.get(i));
        restore(offsets.logEndOffset());
        states.endTransactionsBelow(offsets.cleanedUpTo());
        onHighWatermark();
        takeSnapshot(offsets.logEndOffset());
    }

    // ---- truncation

    /**
     * Deletes the snapshots above the new end, which would be wrong once the log has grown again. Keeps those below it:
     * they may be the only trace of producers whose records retention has deleted.
     */
    void keepSnapshotsUpTo(long end) throws IOException {
        files.producerSnapshots().deleteAbove(end);
        for (UnsyncedChanges.PendingSnapshot pending : unsynced.snapshots()) {
            if (pending.offset() <= end)
                files.producerSnapshots().write(pending.offset(), pending.encode());
        }
        unsynced.dropSnapshots();
    }

    /** Removes all producers, and deletes all snapshots. */
    void clear() throws IOException {
        unsynced.dropSnapshots();
        files.producerSnapshots().deleteAll();
        states.reset();
        reportSize();
    }

    /**
     * Takes the producers of another replica's snapshot, without their open transactions: compaction may have deleted
     * the markers, and a transaction with further batches begins again with these.
     */
    void adopt(long offset, ByteBuffer snapshot) throws IOException {
        ProducerSnapshots snapshots = files.producerSnapshots();
        try {
            ProducerSnapshot.decode(snapshots.file(offset).path(), offset, snapshot.duplicate(), states);
        } catch (CorruptStateFileException e) {
            LOG.warn("Failed to load the producer state at the start of a log: {}", e.getMessage());
            states.reset();
        }
        states.endTransactionsBelow(offset);
        states.onHighWatermark(offset);
        reportSize();
        snapshots.write(offset, ProducerSnapshot.encode(states));
    }
}

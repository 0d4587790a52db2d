package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.producer.ProducerSnapshot;
import io.tidemark.replication.producer.ProducerTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a log has to sync besides its records: producer snapshots, leader epochs and directory entries. A change stays
 * here until a flush that covers it has succeeded. Owned by the log's thread.
 */
final class UnsyncedChanges {
    /**
     * A producer snapshot that will be written with the next flush.
     *
     * @param offset the offset after the last record that it covers
     * @param states a copy of the states at that offset
     */
    record PendingSnapshot(long offset, ProducerTable states) {
        /** Encodes the content of its file. */
        ByteBuffer encode() {
            return ProducerSnapshot.encode(states);
        }
    }

    /**
     * The changes that one flush covers.
     *
     * @param epochs the text of the leader epoch file; null if that is up to date
     * @param truncations the number of truncations before the flush
     */
    record Covered(UnsyncedCreation creation, List<PendingSnapshot> snapshots, @Nullable String epochs,
            boolean hasDirectoryChanged, int truncations) {}

    private final SegmentFiles files;
    private final LeaderEpochs epochs;
    private final UnsyncedCreation creation;
    private final List<PendingSnapshot> snapshots = new ArrayList<>(0);
    private @Nullable String encodedEpochs;
    private boolean hasDirectoryChanged;
    private boolean isFlushing;
    private int truncations;

    /** Whether the log grew, was truncated, or was recovered. */
    private boolean isChangedSinceOpen;

    /** When the oldest unflushed record was written, by the monotonic clock. */
    private long sinceNanos;

    UnsyncedChanges(SegmentFiles files, LeaderEpochs epochs) {
        this.files = files;
        this.epochs = epochs;
        this.creation = new UnsyncedCreation(files.environment().disk());
    }

    UnsyncedCreation creation() {
        return creation;
    }

    /** @param isChanged whether a clean shutdown must sync the log even if nothing is appended */
    void opened(boolean isChanged) {
        isChangedSinceOpen = isChanged;
        resetAge();
    }

    /** @param areFirst whether all earlier records are flushed */
    void recordsWritten(boolean areFirst) {
        isChangedSinceOpen = true;
        if (areFirst)
            resetAge();
    }

    /** Called when a file was created or deleted. */
    void directoryChanged() {
        hasDirectoryChanged = true;
    }

    /** Whether a clean shutdown has nothing of this to sync. */
    boolean isUntouched() {
        return !isChangedSinceOpen && !hasDirectoryChanged && !epochs.isDirty();
    }

    /** The age of the oldest unflushed record. */
    long ageNanos() {
        return files.environment().clock().monotonicNanos() - sinceNanos;
    }

    void resetAge() {
        sinceNanos = files.environment().clock().monotonicNanos();
    }

    // ---- producer snapshots and leader epochs

    void addSnapshot(long offset, ProducerTable states) {
        snapshots.add(new PendingSnapshot(offset, states));
    }

    int snapshotCount() {
        return snapshots.size();
    }

    boolean hasSnapshots() {
        return !snapshots.isEmpty();
    }

    /** Returns the snapshots, oldest first. */
    List<PendingSnapshot> snapshots() {
        return List.copyOf(snapshots);
    }

    void dropSnapshots() {
        snapshots.clear();
    }

    void dropSnapshotsAbove(long offset) {
        snapshots.removeIf(snapshot -> snapshot.offset() > offset);
    }

    /** Whether the leader epoch file is up to date. */
    boolean areEpochsOnDisk() {
        return !epochs.isDirty() && encodedEpochs == null;
    }

    /** Writes the leader epoch file now. Blocks. */
    void writeEpochs() throws IOException {
        creation.sync();
        epochs.write(files.environment().disk(), files.directory());
        encodedEpochs = null;
    }

    // ---- flushes and truncations, which exclude each other

    Covered beginFlush() {
        if (epochs.isDirty())
            encodedEpochs = epochs.encode();
        Covered covered = new Covered(creation, snapshots(), encodedEpochs, hasDirectoryChanged, truncations);
        hasDirectoryChanged = false;
        isFlushing = true;
        return covered;
    }

    /** Begins a flush that syncs nothing. The next one covers the name that it creates. */
    Covered beginMarking() {
        hasDirectoryChanged = true;
        isFlushing = true;
        return new Covered(new UnsyncedCreation(files.environment().disk()), List.of(), null, false,
                truncations);
    }

    void cancelFlush() {
        hasDirectoryChanged = true;
        isFlushing = false;
    }

    /** Removes what a flush has synced; returns false if a truncation has made its offsets invalid. */
    boolean completeFlush(Covered covered) {
        isFlushing = false;
        if (Objects.equals(covered.epochs(), encodedEpochs))
            encodedEpochs = null;
        snapshots.removeAll(covered.snapshots());
        return covered.truncations() == truncations;
    }

    void beginTruncation() {
        if (isFlushing)
            throw new IllegalStateException("truncated while a flush runs: " + files.directory());
        truncations++;
        isChangedSinceOpen = true;
    }
}

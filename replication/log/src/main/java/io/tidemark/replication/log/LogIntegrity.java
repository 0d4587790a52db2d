package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the gaps of a log that are legitimate from those that are losses, and keeps the damage that recovery has found.
 * Owned by the log's thread.
 */
final class LogIntegrity {
    private final SegmentFiles files;
    private final SegmentList segments;
    private final OffsetBounds offsets;
    private final UnsyncedChanges unsynced;
    private final Supplier<LogConfig> config;

    /** Whether records are lost for good, so that their gaps are no longer damage. */
    private boolean areGapsAccepted;

    /** Whether the {@linkplain LogMarker#GAPLESS marker of a gapless log} is known to be absent. */
    private boolean mayHaveGaps;
    /** Whether {@link LogMarker#COPIED_GAPS} exists; null until that matters. */
    private @Nullable Boolean hasCopiedGaps;

    /** Whether {@link LogMarker#LOST_START} exists; null until that matters. */
    private @Nullable Boolean isStartMarkedLost;

    private List<Damage> recoveredDamage = List.of();

    LogIntegrity(SegmentFiles files, SegmentList segments, OffsetBounds offsets, UnsyncedChanges unsynced,
            Supplier<LogConfig> config) {
        this.files = files;
        this.segments = segments;
        this.offsets = offsets;
        this.unsynced = unsynced;
        this.config = config;
    }

    /** Whether each offset of the log must have a record, so that a missing one shows damage. */
    boolean isGapless() {
        return !areGapsAccepted && !config.get().compaction().isOn() && offsets.cleanedUpTo() == 0
                && !hasCopiedGaps();
    }

    boolean hasCopiedGaps() {
        try {
            if (hasCopiedGaps == null)
                hasCopiedGaps = exists(LogMarker.COPIED_GAPS);
            return hasCopiedGaps;
        } catch (IOException unknown) {
            return false; // no reader skips a gap without the evidence
        }
    }

    private boolean isStartMarkedLost() {
        try {
            if (isStartMarkedLost == null)
                isStartMarkedLost = exists(LogMarker.LOST_START);
            return isStartMarkedLost;
        } catch (IOException unknown) {
            return true; // as above
        }
    }

    private boolean exists(LogMarker marker) throws IOException {
        Path file = files.directory().resolve(marker.fileName);
        files.environment().coldReads().requireName(file);
        return files.environment().disk().exists(file);
    }

    /** Whether an empty segment stands in for missing first ones, which another replica may still have. */
    boolean hasLostStart() {
        return segments.first().size() == 0 && segments.count() > 1 && !areGapsAccepted
                && offsets.logStartOffset() < segments.get(1).baseOffset()
                && (isGapless() || isStartMarkedLost());
    }

    /** Returns the damage if records are missing between a segment and the next one, or null. Blocks. */
    @Nullable
    Damage missingAfterSegment(int index) throws IOException {
        if (!isGapless() || index < 0 || index >= segments.count() - 1)
            return null;
        Segment segment = segments.get(index);
        long next = segments.get(index + 1).baseOffset();
        try {
            long end = segment.endOffsetBefore(segment.writtenSize());
            return Math.max(end, offsets.logStartOffset()) >= next ? null
                    : new Damage(segment.path(), segment.writtenSize(), end,
                            "the records from here to offset " + next + " are missing");
        } catch (DamagedLogException e) {
            return e.damage();
        }
    }

    /** Accepts that offsets are missing: no replica has records there. */
    void acceptGaps() {
        areGapsAccepted = true;
        skipLostStart();
    }

    /**
     * Lets a log with remote storage begin after lost first segments, once no replica is found to have them. Reads
     * below the log start offset go to the remote storage, while those in a gap would skip its records.
     */
    void skipLostStart() {
        if (areGapsAccepted && config.get().tiering().isOn())
            offsets.advanceLogStartOffset(
                    Math.min(segments.firstWithBatches(0).baseOffset(), offsets.highWatermark()));
    }

    // ---- the marker of a log without gaps

    boolean mayHaveGaps() {
        return mayHaveGaps;
    }

    void foundNoMarker() {
        mayHaveGaps = true;
    }

    /** Records on disk that the log may have gaps; the next flush makes that durable. */
    void allowGaps() throws IOException {
        if (mayHaveGaps)
            return;
        LogMarker.GAPLESS.clear(files.environment().disk(), files.directory());
        unsynced.directoryChanged();
        mayHaveGaps = true;
    }

    /** As {@link #allowGaps}, before a gap of another log is appended. */
    void copyGap() throws IOException {
        allowGaps();
        if (hasCopiedGaps())
            return;
        LogMarker.COPIED_GAPS.set(files.environment().disk(), files.directory());
        unsynced.directoryChanged();
        hasCopiedGaps = true;
    }

    // ---- damage among flushed records

    /** Keeps what recovery has found, until it is taken for repair. */
    void recovered(List<Damage> damage) {
        recoveredDamage = List.copyOf(damage);
    }

    List<Damage> takeRecoveredDamage() {
        List<Damage> found = recoveredDamage;
        recoveredDamage = List.of();
        return found;
    }
}

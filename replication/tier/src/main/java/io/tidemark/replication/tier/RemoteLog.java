package io.tidemark.replication.tier;

import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.log.LogConfig.Retention;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a partition's log that is in the object store, oldest first. Its segments do not overlap. Immutable.
 *
 * @param startOffset the partition's log start offset; the first segment may begin before it
 */
public record RemoteLog(long startOffset, List<RemoteSegment> segments, CleanedPart cleaned) {
    /** Nothing was uploaded yet. */
    public static final RemoteLog EMPTY = new RemoteLog(0, List.of());

    public RemoteLog {
        segments = List.copyOf(segments);
        for (int i = 1; i < segments.size(); i++) {
            if (segments.get(i).baseOffset() < segments.get(i - 1).endOffset())
                throw new IllegalArgumentException(
                        segments.get(i - 1) + " is followed by " + segments.get(i));
        }
    }

    /** Creates a log that was never compacted. */
    public RemoteLog(long startOffset, List<RemoteSegment> segments) {
        this(startOffset, segments, CleanedPart.NONE);
    }

    public boolean isEmpty() {
        return segments.isEmpty();
    }

    /** The offset after the last record in the store; the log start offset if there is none. */
    public long endOffset() {
        return isEmpty() ? startOffset : segments.getLast().endOffset();
    }

    /** Returns whether an offset is between its start and its end. */
    public boolean contains(long offset) {
        return offset >= startOffset && offset < endOffset();
    }

    boolean lists(RemoteSegment segment) {
        return between(segment.baseOffset(), segment.endOffset()).contains(segment);
    }

    public int segmentCount() {
        return segments.size();
    }

    /** The size of all segments in bytes. */
    public long sizeInBytes() {
        return segments.stream().mapToLong(RemoteSegment::size).sum();
    }

    /** The greatest timestamp of the segments that begin below an offset; -1 if there are none. */
    public long maxTimestampMs(long belowOffset) {
        return between(startOffset, belowOffset).stream().mapToLong(RemoteSegment::maxTimestampMs).max()
                .orElse(-1);
    }

    /** Returns the segments that end after an offset. */
    List<RemoteSegment> segmentsFrom(long offset) {
        return segments.subList(firstEndingAfter(offset), segments.size());
    }

    /** Returns the segments with offsets from {@code from} up to {@code end}. */
    List<RemoteSegment> between(long from, long end) {
        int first = firstEndingAfter(from);
        int last = firstEndingAfter(end);
        if (last < segments.size() && segments.get(last).baseOffset() < end)
            last++;
        return segments.subList(first, Math.max(first, last));
    }

    private int firstEndingAfter(long offset) {
        int low = 0;
        int high = segments.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (segments.get(middle).endOffset() > offset)
                high = middle;
            else
                low = middle + 1;
        }
        return low;
    }

    /**
     * Returns whether an object of a segment that is not listed here is known to be redundant: its records have expired,
     * or are in a listed segment. Those of a later epoch than that of its uploader are other records.
     */
    boolean supersedes(String object) {
        long offset = ObjectNames.baseOffsetOf(object);
        if (offset < startOffset)
            return true;
        List<RemoteSegment> listed = offset < endOffset() ? between(offset, offset + 1) : List.of();
        return !listed.isEmpty() && leaderEpochsOf(listed).epochFor(offset) <= ObjectNames.epochOf(object);
    }

    // ---- leader epochs

    /** Returns the leader epoch of the record at an offset. */
    public int epochAt(long offset) {
        return leaderEpochs().epochFor(offset);
    }

    /**
     * Returns the end offset of the greatest leader epoch that is not above {@code leaderEpoch}.
     *
     * @param localStart the end of the last epoch here: later ones are in the leader's own log
     */
    public EpochEndOffset endOffsetForEpoch(int leaderEpoch, long localStart) {
        return leaderEpochs().endOffsetFor(leaderEpoch, localStart);
    }

    private LeaderEpochs leaderEpochs() {
        return leaderEpochsOf(segments);
    }

    /** Returns the leader epochs of adjacent segments. */
    static LeaderEpochs leaderEpochsOf(List<RemoteSegment> segments) {
        LeaderEpochs all = new LeaderEpochs();
        for (RemoteSegment segment : segments) {
            for (OffsetAndEpoch each : segment.leaderEpochs())
                all.assignIfLater(each.leaderEpoch(), each.offset());
        }
        return all;
    }

    /**
     * Returns the part that has the same history as a leader's log: after an unclean election the store may have other
     * records from some offset on.
     *
     * @param local the leader epochs of that log, its own one included
     * @param epochStartOffset the first offset of its own epoch
     */
    RemoteLog commonWith(LeaderEpochs local, long epochStartOffset, long logEndOffset) {
        if (startOffset > epochStartOffset && leaderEpochs().latestEpoch() < local.latestEpoch())
            return EMPTY; // the leader's log had ended before the records that were deleted
        LeaderEpochs there = leaderEpochs();
        long end = endOffset();
        for (int i = there.size() - 1; i >= 0; i--) {
            OffsetAndEpoch epoch = there.entry(i);
            EpochEndOffset here = local.endOffsetFor(epoch.leaderEpoch(), logEndOffset);
            if (here.leaderEpoch() == epoch.leaderEpoch())
                return endingAt(Math.min(end, here.endOffset()));
            end = Math.min(end, epoch.offset());
        }
        return endingAt(end);
    }

    // ---- changes

    /**
     * Adds an uploaded segment with the next records.
     *
     * @param logStartOffset the log start offset of the leader's own log, for the first segment
     */
    RemoteLog with(RemoteSegment uploaded, long logStartOffset) {
        List<RemoteSegment> all = new ArrayList<>(segments);
        all.add(uploaded);
        return new RemoteLog(isEmpty() ? Math.max(startOffset, logStartOffset) : startOffset, all, cleaned);
    }

    /** Replaces the segments that have the offsets of their compacted form. */
    RemoteLog replacedBy(RemoteSegment compacted) {
        List<RemoteSegment> all = new ArrayList<>(
                segments.subList(0, firstEndingAfter(compacted.baseOffset())));
        all.add(compacted);
        all.addAll(segmentsFrom(compacted.endOffset()));
        return new RemoteLog(startOffset, all, cleaned);
    }

    /**
     * Replaces a segment, or its end, by adjacent uploads of the same records. They may have records that a compaction had
     * removed, so the log counts as dirty from there on.
     */
    RemoteLog restoredBy(List<RemoteSegment> uploaded) {
        RemoteLog before = endingAt(uploaded.getFirst().baseOffset());
        List<RemoteSegment> all = new ArrayList<>(before.segments);
        all.addAll(uploaded);
        all.addAll(segmentsFrom(uploaded.getLast().endOffset()));
        return new RemoteLog(startOffset, all, before.cleaned);
    }

    RemoteLog with(CleanedPart other) {
        return other.equals(cleaned) ? this : new RemoteLog(startOffset, segments, other);
    }

    /**
     * Moves the log start offset, and removes the segments that are wholly below it. Also without segments: the store may
     * have one whose upload seemed to fail.
     */
    RemoteLog startingAt(long offset) {
        return offset <= startOffset ? this : new RemoteLog(offset, segmentsFrom(offset), cleaned);
    }

    /**
     * Removes the oldest segments as far as they exceed the retention.
     *
     * @param localBytes the size of the records after its end
     */
    RemoteLog retaining(Retention retention, long localBytes, long nowMs) {
        long bytes = sizeInBytes() + localBytes;
        long start = startOffset;
        for (RemoteSegment oldest : segments) {
            bytes -= oldest.size();
            boolean isOld = retention.hasExpired(oldest.maxTimestampMs(), nowMs)
                    && (!retention.isFromArrival() || retention.hasExpired(oldest.arrivalMs(), nowMs));
            boolean isTooMuch = retention.bytes() >= 0 && bytes >= retention.bytes();
            if (!isOld && !isTooMuch)
                break;
            start = oldest.endOffset();
        }
        return startingAt(start);
    }

    /** Returns the part that precedes a local log. */
    RemoteLog before(long localStartOffset) {
        return startOffset >= localStartOffset ? new RemoteLog(localStartOffset, List.of())
                : endingAt(localStartOffset);
    }

    /** Removes the records from {@code offset} on. */
    private RemoteLog endingAt(long offset) {
        if (endOffset() <= offset)
            return this;
        List<RemoteSegment> before = offset <= startOffset ? List.of() : between(startOffset, offset);
        return new RemoteLog(startOffset, before.stream().map(each -> each.endingAt(offset)).toList(),
                cleaned.endingAt(offset));
    }

    /** Forgets the snapshots of producers. */
    RemoteLog withoutProducers() {
        return new RemoteLog(startOffset, segments.stream().map(RemoteSegment::withoutProducers).toList(),
                cleaned);
    }
}

package io.tidemark.broker.mirror.verify;

import io.tidemark.broker.mirror.verify.ComparedLog.LogEnds;
import io.tidemark.common.mirror.CopyVerification;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares a copy with its source up to the source's last stable offset, while clients write and both sides compact.
 * Both logs have the same offsets, so they are read side by side. Blocks; used once.
 *
 * <p>In a compacted topic only the last value of each key counts. A key is <em>suspect</em> while its last record has
 * been found on one side only. That is no difference if the key was written again after the compared range, or if the
 * record is a tombstone and the other side has no value either.
 */
public final class LogComparison {
    /** What may remove records from a topic. */
    public enum Cleanup {
        DELETE, COMPACT, COMPACT_AND_DELETE
    }

    /** How often the copy's high watermark is read until it has reached the source's. */
    static final int MAX_CATCH_UP_POLLS = 500;

    private static final int CATCH_UP_POLL_MS = 20;

    /** A record that has replaced a suspect one may itself be replaced before it is read. */
    private static final int MAX_TAIL_READS = 3;

    private static final int HERE = 0;
    private static final int THERE = 1;
    private static final long NO_VALUE = -1;

    /** By side: whether the key's last record is known to be a tombstone, and the offset of its value. */
    private static final class SuspectKey {
        private final boolean[] isDeleted = new boolean[2];
        private final long[] valueOffsets = {NO_VALUE, NO_VALUE};
    }

    private final ComparedLog copy;
    private final ComparedLog source;
    private final Cleanup cleanup;
    private final int maxSuspects;
    private final Map<Long, SuspectKey> suspects = new HashMap<>();
    private long start;
    private long end;

    /** The hashes of the keys that the current pass compares; the range is halved when it has too many suspects. */
    private long lowestHash;
    private long highestHash = Long.MAX_VALUE;

    /** @param maxSuspects how many keys are kept in memory; more take further passes */
    public LogComparison(ComparedLog copy, ComparedLog source, Cleanup cleanup, int maxSuspects) {
        this.copy = copy;
        this.source = source;
        this.cleanup = cleanup;
        this.maxSuspects = maxSuspects;
    }

    /** Returns {@code EQUAL} or {@code DIFFERENT}; throws if a log cannot be read, or the copy lags. */
    public CopyVerification run() throws IOException {
        LogEnds there = source.ends();
        LogEnds here = awaitCopy(there.highWatermark());
        end = there.lastStableOffset();
        start = commonStart();
        // An open transaction whose first records are deleted holds the last stable offset at the log start.
        boolean isOpenAtStart = end == there.logStartOffset() && end < there.highWatermark();
        Optional<String> difference = here.lastStableOffset() < end && !isOpenAtStart
                ? Optional.of("The transaction at offset " + here.lastStableOffset()
                        + " has ended at the source, but is open here.")
                : comparePasses();
        return CopyVerification.newBuilder().setEndOffset(end).setProblem(difference.orElse(""))
                .setResult(difference.isEmpty() ? CopyVerification.Result.EQUAL
                        : CopyVerification.Result.DIFFERENT)
                .build();
    }

    /** Afterwards the copy has the markers of all transactions that had ended at the source, unless they are lost. */
    private LogEnds awaitCopy(long highWatermark) throws IOException {
        for (int polls = 0; polls < MAX_CATCH_UP_POLLS; polls++) {
            LogEnds here = copy.ends();
            if (here.highWatermark() >= highWatermark)
                return here;
            copy.pause(CATCH_UP_POLL_MS);
        }
        throw new IOException("The copy has not reached offset " + highWatermark + " of the source.");
    }

    /** Retention runs on each side at its own time, so only the offsets that both still have are compared. */
    private long commonStart() throws IOException {
        return cleanup == Cleanup.COMPACT ? 0
                : Math.max(copy.ends().logStartOffset(), source.ends().logStartOffset());
    }

    private Optional<String> comparePasses() throws IOException {
        while (true) {
            Optional<String> difference = merge();
            if (difference.isEmpty())
                difference = examineSuspects();
            if (difference.isPresent() || highestHash == Long.MAX_VALUE)
                return difference;
            long width = highestHash - lowestHash;
            lowestHash = highestHash + 1;
            highestHash = lowestHash + Math.min(width, Long.MAX_VALUE - lowestHash);
            suspects.clear();
        }
    }

    /** Reads both logs, and collects the suspects. Returns a difference that compaction cannot explain. */
    private Optional<String> merge() throws IOException {
        try (HashedRecords here = new HashedRecords(copy, start, end);
                HashedRecords there = new HashedRecords(source, start, end)) {
            here.next();
            there.next();
            while (Math.min(here.offset(), there.offset()) != HashedRecords.END) {
                long offset = Math.min(here.offset(), there.offset());
                Optional<String> difference = here.offset() == there.offset() ? onBothSides(here, there)
                        : here.offset() == offset ? onOneSide(HERE, here, there)
                                : onOneSide(THERE, there, here);
                if (difference.isPresent())
                    return difference;
                if (here.offset() == offset)
                    here.next();
                if (there.offset() == offset)
                    there.next();
            }
            return Optional.empty();
        }
    }

    private Optional<String> onBothSides(HashedRecords here, HashedRecords there) {
        suspects.remove(here.keyHash());
        return here.isAtEqualRecord(there) ? Optional.empty()
                : Optional.of("The source has another record at offset " + here.offset() + ".");
    }

    private Optional<String> onOneSide(int side, HashedRecords record, HashedRecords other) {
        if (cleanup == Cleanup.DELETE)
            return record.offset() < other.deletedBelow() ? Optional.empty()
                    : Optional.of(
                            "Only %s has the record at offset %d.".formatted(name(side), record.offset()));
        // Compaction removes a record without a key, whose hash is in no range.
        if (record.keyHash() < lowestHash || record.keyHash() > highestHash)
            return Optional.empty();
        SuspectKey key = suspects.computeIfAbsent(record.keyHash(), _ -> new SuspectKey());
        key.isDeleted[side] = record.isTombstone();
        if (key.isDeleted[HERE] && key.isDeleted[THERE])
            suspects.remove(record.keyHash());
        while (suspects.size() > maxSuspects) {
            highestHash = lowestHash + (highestHash - lowestHash) / 2;
            suspects.keySet().removeIf(hash -> hash > highestHash);
        }
        return Optional.empty();
    }

    /** The values are read again, since a tombstone may have expired between the reads of its key's records. */
    private Optional<String> examineSuspects() throws IOException {
        long read = dropRewritten(end);
        readValues(HERE, copy);
        readValues(THERE, source);
        dropRewritten(read);
        long first = suspects.isEmpty() ? start : commonStart();
        List<long[]> differing = suspects.values().stream().map(key -> key.valueOffsets)
                .filter(offsets -> offsets[HERE] != offsets[THERE]
                        && Math.max(offsets[HERE], offsets[THERE]) >= first)
                .toList();
        return differing.stream().findFirst().map(offsets -> {
            int side = offsets[HERE] > offsets[THERE] ? HERE : THERE;
            return "At least %s another value; for example, only %s has the one at offset %d.".formatted(
                    differing.size() == 1 ? "1 key has" : differing.size() + " keys have", name(side),
                    offsets[side]);
        });
    }

    private void readValues(int side, ComparedLog log) throws IOException {
        if (suspects.values().stream().allMatch(key -> key.isDeleted[side]))
            return;
        try (HashedRecords records = new HashedRecords(log, start, end)) {
            while (records.next()) {
                SuspectKey key = suspects.get(records.keyHash());
                if (key != null && !key.isDeleted[side])
                    key.valueOffsets[side] = records.isTombstone() ? NO_VALUE : records.offset();
            }
        }
    }

    /** Drops the suspects that have a record from an offset on, and returns how far both sides were read. */
    private long dropRewritten(long from) throws IOException {
        return Math.min(dropRewritten(source, from), dropRewritten(copy, from));
    }

    private long dropRewritten(ComparedLog log, long from) throws IOException {
        long position = from;
        for (int reads = 0; reads < MAX_TAIL_READS && !suspects.isEmpty(); reads++) {
            long stable = Math.max(position, log.ends().lastStableOffset());
            try (HashedRecords records = new HashedRecords(log, position, stable)) {
                while (!suspects.isEmpty() && records.next())
                    suspects.remove(records.keyHash());
            }
            position = stable;
        }
        return position;
    }

    private static String name(int side) {
        return side == HERE ? "the copy" : "the source";
    }
}

package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.order.OffsetMap;
import io.tidemark.broker.share.partition.RecordCondition.Phase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.SequencedCollection;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Runs of offsets without gaps or overlaps; equal neighbours are one run. Tens of thousands may wait for a retry or for
 * their keys, so there is an index for each question that a fetch asks. Collections are views unless noted. Not
 * thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // The counts are never stored, and change too often for a map.
final class RecordRuns {
    private static final long TAG_BYTES = 4;

    private final OffsetMap<RecordRun> byFirst = new OffsetMap<>();

    // The indexes and counts follow from byFirst; only index() changes them.
    private final OffsetMap<RecordRun> ready = new OffsetMap<>();
    private final OffsetMap<RecordRun> unstored = new OffsetMap<>();
    private final OffsetMap<RecordRun> acquired = new OffsetMap<>();
    private final NavigableSet<RecordRun> backingOff = new TreeSet<>(Comparator
            .<RecordRun>comparingLong(each -> each.condition().untilMs())
            .thenComparingLong(RecordRun::first));
    private final long[] counts = new long[Phase.values().length];
    private long readyCount;
    private long reasonBytes;

    /** Returns all runs, in order. */
    OffsetMap<RecordRun> all() {
        return byFirst;
    }

    /** Returns the runs that can be delivered, in order. */
    OffsetMap<RecordRun> ready() {
        return ready;
    }

    /** Returns the runs that the next write must have, in order. */
    Collection<RecordRun> unstored() {
        return unstored;
    }

    /** Returns the runs that sessions have, in order. */
    Collection<RecordRun> acquired() {
        return acquired;
    }

    /** Returns the runs that wait for a retry, by the end of their pauses. */
    SequencedCollection<RecordRun> backingOff() {
        return backingOff;
    }

    /** Returns the number of records in a phase. */
    long count(Phase phase) {
        return counts[phase.ordinal()];
    }

    /** Returns the number of records that can be delivered. */
    long readyCount() {
        return readyCount;
    }

    /** Returns the size of the reasons of all runs, with their tags in the stored state. */
    long reasonBytes() {
        return reasonBytes;
    }

    /** Returns the run that has an offset; null if none has. */
    @Nullable
    RecordRun at(long offset) {
        RecordRun floor = byFirst.floor(offset);
        return floor == null || floor.last() < offset ? null : floor;
    }

    boolean isIn(long offset, Phase phase) {
        RecordRun run = at(offset);
        return run != null && run.condition().phase() == phase;
    }

    /** Returns the first offset, from one on, that is not in a run of some kind. */
    long skip(long offset, Predicate<RecordRun> isSkipped) {
        long next = offset;
        for (RecordRun run = at(next); run != null && isSkipped.test(run); run = at(next))
            next = run.last() + 1;
        return next;
    }

    /** Returns the runs between two offsets, both included, cut at these; a copy. */
    List<RecordRun> within(long first, long last) {
        if (last < first)
            return List.of();
        RecordRun begin = at(first);
        if (begin != null && begin.last() >= last)
            return List.of(begin.part(first, last));
        List<RecordRun> found = new ArrayList<>();
        for (RecordRun run = begin == null ? byFirst.ceiling(first) : begin; run != null
                && run.first() <= last; run = at(run.last() + 1))
            found.add(run.part(Math.max(first, run.first()), Math.min(last, run.last())));
        return Collections.unmodifiableList(found);
    }

    /** Puts a run in the place of what is known of its offsets. */
    void put(RecordRun run) {
        long first = run.first();
        long last = run.last();
        // From the right neighbour back to the left one.
        RecordRun old = byFirst.floor(run.last() + 1);
        while (old != null && old.last() + 1 >= run.first()) {
            if (old.isLike(run)) {
                remove(old);
                first = Math.min(first, old.first());
                last = Math.max(last, old.last());
            } else if (old.first() <= run.last() && old.last() >= run.first())
                cutOut(old, run.first(), run.last());
            old = old.first() < run.first() ? null : byFirst.floor(old.first() - 1);
        }
        add(run.part(first, last));
    }

    /** Removes all below an offset. */
    void removeBelow(long offset) {
        while (!byFirst.isEmpty() && byFirst.getFirst().first() < offset)
            cutOut(byFirst.getFirst(), 0, offset - 1);
    }

    private void cutOut(RecordRun run, long first, long last) {
        remove(run);
        if (run.first() < first)
            add(run.part(run.first(), first - 1));
        if (run.last() > last)
            add(run.part(last + 1, run.last()));
    }

    private void add(RecordRun run) {
        byFirst.add(run.first(), run);
        index(run, true);
    }

    private void remove(RecordRun run) {
        byFirst.removeAt(run.first());
        index(run, false);
    }

    private void index(RecordRun run, boolean isAdded) {
        Phase phase = run.condition().phase();
        long records = isAdded ? run.count() : -run.count();
        counts[phase.ordinal()] += records;
        String reason = run.condition().cause().reason();
        if (!reason.isEmpty())
            reasonBytes += Long.signum(records) * (Utils.utf8Length(reason) + TAG_BYTES);
        if (run.isReady()) {
            readyCount += records;
            set(ready, run, isAdded);
        } else if (phase == Phase.ACQUIRED)
            set(acquired, run, isAdded);
        else if (phase == Phase.BACKING_OFF && isAdded)
            backingOff.add(run);
        else if (phase == Phase.BACKING_OFF)
            backingOff.remove(run);
        if (!run.isStored())
            set(unstored, run, isAdded);
    }

    private static void set(OffsetMap<RecordRun> index, RecordRun run, boolean isAdded) {
        if (isAdded)
            index.add(run.first(), run);
        else
            index.removeAt(run.first());
    }
}

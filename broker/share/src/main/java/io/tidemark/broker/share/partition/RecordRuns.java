package io.tidemark.broker.share.partition;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Runs of offsets without gaps or overlaps; equal neighbours are one run. Not thread-safe. */
final class RecordRuns {
    private final NavigableMap<Long, RecordRun> byFirst = new TreeMap<>();

    /** Returns all runs, in order; a view. */
    Collection<RecordRun> all() {
        return byFirst.values();
    }

    /** Returns the runs between two offsets, both included, cut at these; a copy. */
    List<RecordRun> within(long first, long last) {
        if (last < first)
            return List.of();
        splitAt(first);
        splitAt(last + 1);
        return List.copyOf(byFirst.subMap(first, true, last, true).values());
    }

    /** Puts a run in the place of what is known of its offsets. */
    void put(RecordRun run) {
        splitAt(run.first());
        splitAt(run.last() + 1);
        byFirst.subMap(run.first(), true, run.last(), true).clear();
        RecordRun joined = run;
        Map.Entry<Long, RecordRun> before = byFirst.lowerEntry(run.first());
        if (before != null && before.getValue().isLike(run))
            joined = new RecordRun(before.getKey(), run.last(), run.condition(), run.isStored());
        RecordRun after = byFirst.get(run.last() + 1);
        if (after != null && after.isLike(run)) {
            byFirst.remove(after.first());
            joined = new RecordRun(joined.first(), after.last(), run.condition(), run.isStored());
        }
        byFirst.put(joined.first(), joined);
    }

    /** Removes all below an offset. */
    void removeBelow(long offset) {
        splitAt(offset);
        byFirst.headMap(offset, false).clear();
    }

    private void splitAt(long offset) {
        Map.Entry<Long, RecordRun> before = byFirst.lowerEntry(offset);
        if (before == null || before.getValue().last() < offset)
            return;
        RecordRun run = before.getValue();
        byFirst.put(run.first(), run.part(run.first(), offset - 1));
        byFirst.put(offset, run.part(offset, run.last()));
    }
}

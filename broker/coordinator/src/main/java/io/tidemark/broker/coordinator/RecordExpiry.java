package io.tidemark.broker.coordinator;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Periodically deletes expired records from a coordinator's log, in small batches, so that a shard with many of them is
 * not blocked. It decides by the newest state, which includes every append, so no concurrent change is lost. After an
 * error the rest stays until the next check. Owned by the shard.
 *
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
public final class RecordExpiry<S, R> {
    /** The most entries that one batch deletes; also how many it checks before it ends, after a whole key. */
    public static final int PER_TURN = 5_000;
    /** The pause between two batches, for the shard's other tasks. */
    public static final int PAUSE_MS = 10;

    /**
     * Selects the expired records.
     *
     * @param <S> the state in the log
     * @param <R> a record of the log
     */
    public interface Selection<S, R> {
        /** Returns the keys to check, in their order. */
        NavigableSet<String> keys(S state);

        /** Returns how many entries {@link #expired} checks for a key. */
        int size(String key, S state);

        /**
         * Returns tombstones for what has expired of a key.
         *
         * @param maxEntries the most entries to return; if there are as many, the key is checked again
         */
        List<R> expired(String key, S state, long nowMs, int maxEntries);

        /** Called when a tombstone is committed. */
        default void onDeleted(R tombstone) {}
    }

    private enum ExpiryTimer { NEXT_BATCH }

    private final long checkIntervalMs;
    private final Selection<S, R> selection;

    /** The key at which the next batch begins; null before the first one. */
    private @Nullable String next;

    public RecordExpiry(long checkIntervalMs, Selection<S, R> selection) {
        this.checkIntervalMs = checkIntervalMs;
        this.selection = selection;
    }

    public void begin(CoordinatorStep<S, R> step) {
        step.setSliceTimer(ExpiryTimer.NEXT_BATCH, checkIntervalMs);
    }

    /** Handles the timer of this class; returns false for any other timer. */
    public boolean onTimer(Object name, CoordinatorStep<S, R> step) {
        if (name != ExpiryTimer.NEXT_BATCH)
            return false;
        List<R> tombstones = nextBatch(step.newest(), step.agreedMs());
        if (tombstones.isEmpty())
            scheduleNext(step);
        else
            step.appendInParts(tombstones, (error, later) -> {
                if (error == Errors.NONE)
                    tombstones.forEach(selection::onDeleted);
                else
                    next = null;
                scheduleNext(later);
            });
        return true;
    }

    private List<R> nextBatch(S state, long nowMs) {
        List<R> tombstones = new ArrayList<>();
        NavigableSet<String> keys = selection.keys(state);
        String key = keys.ceiling(next == null ? "" : next);
        for (int checked = 0; key != null && checked < PER_TURN && tombstones.size() < PER_TURN;) {
            tombstones.addAll(selection.expired(key, state, nowMs, PER_TURN - tombstones.size()));
            checked += selection.size(key, state);
            // If the batch is full, this key may have more.
            if (tombstones.size() < PER_TURN)
                key = keys.higher(key);
        }
        next = key;
        return tombstones;
    }

    private void scheduleNext(CoordinatorStep<S, R> step) {
        step.setSliceTimer(ExpiryTimer.NEXT_BATCH, next == null ? checkIntervalMs : PAUSE_MS);
    }
}

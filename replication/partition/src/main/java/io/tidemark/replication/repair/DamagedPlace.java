package io.tidemark.replication.repair;

import io.tidemark.replication.record.Damage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A place of a replica's log that was found damaged, and the state of its repair. Owned by the shard. */
final class DamagedPlace {
    /**
     * How many attempts must find no intact copy: a replica may lack one only for a moment, for example while its log
     * is being truncated.
     */
    static final int NO_COPY_ATTEMPTS = 3;

    final Damage damage;

    /** Whether recovery has found it, so that the producers' states lack its batches. */
    final boolean isRecovered;

    /** The callbacks for the outcome of the next attempt. */
    final List<Consumer<RepairOutcome>> listeners = new ArrayList<>(0);

    /** The extent, once it was determined. */
    @Nullable
    DamagedRange range;

    /** What is still missing after a repair, which restores at most one segment. */
    @Nullable
    Damage rest;

    /** The outcome of the last attempt. */
    @Nullable
    RepairOutcome outcome;

    /** How many attempts have found no replica that could be reached, and how many none with an intact copy. */
    int unavailable;
    int withoutCopy;

    /** The monotonic time of the next attempt. */
    long dueMs;

    DamagedPlace(Damage damage, boolean isRecovered) {
        this.damage = damage;
        this.isRecovered = isRecovered;
    }

    /** Whether the present attempt is the last one before the place counts as damaged for good. */
    boolean isLastTry() {
        return withoutCopy >= NO_COPY_ATTEMPTS - 1;
    }

    /** Whether the last attempt has shown that another one soon would not help. */
    boolean isHopeless() {
        return outcome == RepairOutcome.NO_COPY || outcome == RepairOutcome.INTACT;
    }

    /** Whether another damage is this one, possibly found at another of its batches. */
    boolean contains(Damage other) {
        if (!other.file().getFileName().equals(damage.file().getFileName()))
            return false;
        DamagedRange known = range;
        return other.position() == damage.position() || (known != null && other.position() >= known.position()
                && other.position() < Math.max(known.endPosition(), known.position() + 1));
    }

    /** Whether nobody waits for the repair, and the records are below the log start. */
    boolean isDeleted(long logStartOffset) {
        DamagedRange known = range;
        return outcome != null && listeners.isEmpty() && known != null && known.endOffset() <= logStartOffset;
    }

    /** Calls the listeners, once each. */
    void report(RepairOutcome result) {
        outcome = result;
        List<Consumer<RepairOutcome>> waited = List.copyOf(listeners);
        listeners.clear();
        waited.forEach(each -> each.accept(result));
    }
}

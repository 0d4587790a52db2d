package io.tidemark.broker.scheduler;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** What a leader keeps of a schedule: 56 bytes. Its key and value stay in the log. Owned by the shard. */
final class PendingSchedule {
    /** The order of delivery. */
    static final Comparator<PendingSchedule> EARLIEST_FIRST = (one, other) -> one.dueMs != other.dueMs
            ? Long.compare(one.dueMs, other.dueMs) : Long.compare(one.offset, other.offset);

    final long idHigh;
    final int idLow;
    final long offset;
    final long dueMs;
    /** Null if the record is malformed. */
    final @Nullable String target;

    /** Changed only by {@link ScheduleQueue}. A schedule is in exactly one queue while it is pending, and then in none. */
    @Nullable
    ScheduleQueue queue;
    int position;

    PendingSchedule(ScheduleId id, long offset, long dueMs, @Nullable String target) {
        idHigh = id.high();
        idLow = id.low();
        this.offset = offset;
        this.dueMs = dueMs;
        this.target = target;
    }

    ScheduleId id() {
        return new ScheduleId(idHigh, idLow);
    }

    /** Returns false once it was delivered, cancelled or replaced. */
    boolean isPending() {
        return queue != null;
    }
}

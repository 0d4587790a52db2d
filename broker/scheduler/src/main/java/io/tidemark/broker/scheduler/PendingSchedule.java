package io.tidemark.broker.scheduler;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** What a leader keeps of a schedule: 48 bytes. Its key, target and value stay in the log. Owned by the shard. */
final class PendingSchedule {
    /** The order of delivery. */
    static final Comparator<PendingSchedule> EARLIEST_FIRST = (one, other) -> one.dueMs != other.dueMs
            ? Long.compare(one.dueMs, other.dueMs) : Long.compare(one.offset, other.offset);

    final long idHigh;
    final int idLow;
    final long offset;
    final long dueMs;

    /** Changed only by {@link ScheduleQueue}. A schedule is in exactly one queue while it is pending, and then in none. */
    @Nullable
    ScheduleQueue queue;
    int position;

    PendingSchedule(ScheduleId id, long offset, long dueMs) {
        idHigh = id.high();
        idLow = id.low();
        this.offset = offset;
        this.dueMs = dueMs;
    }

    ScheduleId id() {
        return new ScheduleId(idHigh, idLow);
    }

    /** Returns false once it was delivered, cancelled or replaced. */
    boolean isPending() {
        return queue != null;
    }
}

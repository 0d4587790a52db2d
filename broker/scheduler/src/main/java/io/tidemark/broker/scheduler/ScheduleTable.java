package io.tidemark.broker.scheduler;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The pending schedules by their ids. It uses open addressing, since a {@link java.util.HashMap} would double their
 * memory, and has many parts, so that no resize holds the shard up. Owned by the shard.
 */
final class ScheduleTable {
    private static final int PARTS = 64;
    private static final int MIN_SLOTS = 4;

    /** Mixed into the positions, so that no producer can choose keys that collide. */
    private final long salt;
    private final @Nullable TablePart[] parts = new TablePart[PARTS];
    private int size;

    ScheduleTable(long salt) {
        this.salt = salt | 1;
    }

    int size() {
        return size;
    }

    @Nullable
    PendingSchedule get(ScheduleId id) {
        TablePart part = parts[partOf(id.high())];
        return part == null ? null : part.slots[part.find(id.high(), id.low())];
    }

    /** Adds a schedule whose id the table does not have. */
    void add(PendingSchedule schedule) {
        int index = partOf(schedule.idHigh);
        TablePart part = parts[index];
        if (part == null)
            parts[index] = part = new TablePart();
        part.add(schedule);
        size++;
    }

    /** Removes a schedule that the table has. */
    void remove(PendingSchedule schedule) {
        Objects.requireNonNull(parts[partOf(schedule.idHigh)]).remove(schedule);
        size--;
    }

    private int partOf(long idHigh) {
        return (int) ((idHigh * salt) >>> (Long.SIZE - Integer.numberOfTrailingZeros(PARTS)));
    }

    /** Probes linearly. At most three quarters of the slots are in use, so every search ends at an empty one. */
    private final class TablePart {
        private @Nullable PendingSchedule[] slots = new PendingSchedule[MIN_SLOTS];
        private int used;

        private int home(long idHigh) {
            return (int) ((idHigh * salt) >>> 28) & (slots.length - 1);
        }

        private int after(int slot) {
            return (slot + 1) & (slots.length - 1);
        }

        /** Returns the slot that has the id, or else the one that would get it. */
        int find(long idHigh, int idLow) {
            for (int slot = home(idHigh);; slot = after(slot)) {
                PendingSchedule there = slots[slot];
                if (there == null || (there.idHigh == idHigh && there.idLow == idLow))
                    return slot;
            }
        }

        void add(PendingSchedule schedule) {
            if (++used > slots.length / 4 * 3)
                resize(2 * slots.length);
            place(schedule);
        }

        private void place(PendingSchedule schedule) {
            slots[find(schedule.idHigh, schedule.idLow)] = schedule;
        }

        /** Places the following schedules again, since their searches may have passed the freed slot. */
        void remove(PendingSchedule schedule) {
            int freed = find(schedule.idHigh, schedule.idLow);
            slots[freed] = null;
            for (int slot = after(freed);; slot = after(slot)) {
                PendingSchedule next = slots[slot];
                if (next == null)
                    break;
                slots[slot] = null;
                place(next);
            }
            if (--used < slots.length / 4 && slots.length > MIN_SLOTS)
                resize(slots.length / 2);
        }

        private void resize(int capacity) {
            @Nullable
            PendingSchedule[] old = slots;
            slots = new PendingSchedule[capacity];
            for (PendingSchedule each : old) {
                if (each != null)
                    place(each);
            }
        }
    }
}

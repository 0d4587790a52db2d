package io.tidemark.broker.scheduler;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Schedules in the order of their delivery: a binary heap whose elements know their positions, so that a cancellation
 * frees its memory at once. Owned by the shard.
 */
final class ScheduleQueue {
    private static final int MIN_CAPACITY = 8;

    private PendingSchedule[] heap = new PendingSchedule[0];
    private int size;

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns the earliest schedule of a queue that is not empty. */
    PendingSchedule first() {
        return Objects.requireNonNull(heap[0]);
    }

    /** Returns its schedules in no particular order. */
    Stream<PendingSchedule> stream() {
        return Arrays.stream(heap, 0, size);
    }

    /** Returns when the earliest schedule is due; never if there is none. */
    long firstDueMs() {
        return isEmpty() ? Long.MAX_VALUE : first().dueMs;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean contains(PendingSchedule schedule) {
        return schedule.queue == this;
    }

    /** Adds a schedule, and removes it from its former queue. */
    void add(PendingSchedule schedule) {
        removeFromItsQueue(schedule);
        if (size == heap.length)
            heap = Arrays.copyOf(heap, Math.max(MIN_CAPACITY, size + size / 2));
        schedule.queue = this;
        siftUp(size++, schedule);
    }

    static void removeFromItsQueue(PendingSchedule schedule) {
        if (schedule.queue != null)
            schedule.queue.removeAt(schedule.position);
        schedule.queue = null;
    }

    @SuppressWarnings("NullAway") // The array has no elements from its size on.
    private void removeAt(int position) {
        PendingSchedule last = heap[--size];
        heap[size] = null;
        if (position < size) {
            siftDown(position, last);
            siftUp(last.position, last);
        }
        if (heap.length > MIN_CAPACITY && size < heap.length / 3)
            heap = Arrays.copyOf(heap, heap.length / 2);
    }

    private void siftUp(int from, PendingSchedule schedule) {
        int at = from;
        while (at > 0 && isBefore(schedule, heap[(at - 1) / 2])) {
            place(at, heap[(at - 1) / 2]);
            at = (at - 1) / 2;
        }
        place(at, schedule);
    }

    private void siftDown(int from, PendingSchedule schedule) {
        int at = from;
        for (int child = 2 * at + 1; child < size; child = 2 * at + 1) {
            if (child + 1 < size && isBefore(heap[child + 1], heap[child]))
                child++;
            if (!isBefore(heap[child], schedule))
                break;
            place(at, heap[child]);
            at = child;
        }
        place(at, schedule);
    }

    private void place(int at, PendingSchedule schedule) {
        heap[at] = schedule;
        schedule.position = at;
    }

    private static boolean isBefore(PendingSchedule one, PendingSchedule other) {
        return PendingSchedule.EARLIEST_FIRST.compare(one, other) < 0;
    }

    /** Returns the earliest wanted schedules of some queues. It searches all of them if one of the earliest is not wanted. */
    static List<PendingSchedule> earliest(List<ScheduleQueue> queues, int limit,
            Predicate<PendingSchedule> isWanted) {
        List<PendingSchedule> first = earliest(queues.stream(), limit);
        if (first.stream().allMatch(isWanted))
            return first;
        PriorityQueue<PendingSchedule> found = new PriorityQueue<>(PendingSchedule.EARLIEST_FIRST.reversed());
        for (ScheduleQueue queue : queues) {
            for (PendingSchedule each : Arrays.asList(queue.heap).subList(0, queue.size)) {
                if ((found.size() < limit || isBefore(each, found.element())) && isWanted.test(each))
                    found.add(each);
                if (found.size() > limit)
                    found.remove();
            }
        }
        return found.stream().sorted(PendingSchedule.EARLIEST_FIRST).toList();
    }

    /** Returns the earliest schedules of some queues, in a time that does not depend on their sizes. */
    static List<PendingSchedule> earliest(Stream<ScheduleQueue> queues, int limit) {
        PriorityQueue<PendingSchedule> candidates = new PriorityQueue<>(PendingSchedule.EARLIEST_FIRST);
        queues.filter(each -> !each.isEmpty()).forEach(each -> candidates.add(each.first()));
        List<PendingSchedule> found = new ArrayList<>();
        while (found.size() < limit && !candidates.isEmpty()) {
            PendingSchedule next = candidates.remove();
            found.add(next);
            ScheduleQueue queue = Objects.requireNonNull(next.queue);
            for (int child = 2 * next.position + 1; child < Math.min(queue.size,
                    2 * next.position + 3); child++)
                candidates.add(queue.heap[child]);
        }
        return found;
    }
}

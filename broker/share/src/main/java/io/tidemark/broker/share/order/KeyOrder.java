package io.tidemark.broker.share.order;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The undecided records of a share partition, in a queue for each key. Only the first of each queue may be delivered.
 *
 * <p>Keys are known by their hashes. Two keys with the same hash share a queue, which delays them and keeps the order of
 * both. Records that cannot be decoded may have any key, so their queue exists only while there is no other. Without
 * I/O. Owned by the shard.
 */
public final class KeyOrder {
    /** Where a record has been added. */
    public enum Place {
        FIRST, WAITING,

        /** It was not added, and none will be until all queues are empty. */
        REFUSED
    }

    /** Neighbouring offsets of one key, so that a burst of any length takes the memory of one record. */
    private static final class Span {
        private long first;
        private long last;

        Span(long offset) {
            first = offset;
            last = offset;
        }
    }

    /** The records of one key. Most keys have only one, so the rest is allocated with the second. */
    private static final class KeyQueue {
        private final long hash;
        private long first;
        private long firstSinceMs;
        private @Nullable Deque<Span> waiting;
        private long waitingRecords;
        private BlockedKey.@Nullable Name name;

        KeyQueue(long hash) {
            this.hash = hash;
        }
    }

    // Both maps have the same queues.
    private final Map<Long, KeyQueue> byHash = new HashMap<>();
    private final OffsetMap<KeyQueue> byFirst = new OffsetMap<>();

    /** The records that have become the first of their queues, and that {@link #pollFreed} has not returned yet. */
    private final Queue<Long> freed = new PriorityQueue<>();
    private int spans;
    private boolean hasUnknownKeys;
    private boolean isDraining;

    /** Returns the number of queues and spans, which only {@link #add} increases. */
    public int entries() {
        return byHash.size() + spans;
    }

    /** Whether {@link #add} has refused a record, and would do so again. */
    public boolean isDraining() {
        return isDraining && !byHash.isEmpty();
    }

    /** Returns an order with only some of the first records. They stay first, whichever offsets are added. */
    public KeyOrder keeping(LongPredicate isKept) {
        KeyOrder kept = new KeyOrder();
        kept.hasUnknownKeys = hasUnknownKeys;
        for (KeyQueue each : byFirst) {
            if (isKept.test(each.first))
                kept.addQueue(each.hash, each.first, each.firstSinceMs);
        }
        return kept;
    }

    /** Returns the first record of each queue. */
    public LongStream firsts() {
        return byFirst.stream().mapToLong(each -> each.first);
    }

    /** Whether a record is the first of its queue. */
    public boolean isFirst(long offset) {
        KeyQueue queue = byFirst.floor(offset);
        return queue != null && queue.first == offset;
    }

    private void addQueue(long hash, long first, long nowMs) {
        KeyQueue queue = new KeyQueue(hash);
        byHash.put(hash, queue);
        setFirst(queue, first, nowMs);
    }

    /** Adds a record whose offset is higher than all that were added before. It may be one that was kept. */
    public Place add(DecodedRecords from, DecodedRecords.Entry record, long nowMs) {
        if (isFirst(record.offset()))
            return Place.FIRST;
        boolean isUnknown = record.hash() == DecodedRecords.UNKNOWN_KEY;
        isDraining = isUnknown != hasUnknownKeys && !byHash.isEmpty();
        if (isDraining)
            return Place.REFUSED;
        hasUnknownKeys = isUnknown;
        KeyQueue queue = byHash.get(record.hash());
        if (queue == null) {
            addQueue(record.hash(), record.offset(), nowMs);
            return Place.FIRST;
        }
        if (queue.waiting == null) {
            queue.waiting = new ArrayDeque<>(1);
            queue.name = isUnknown ? null : from.name(record);
        }
        append(queue.waiting, record.offset());
        queue.waitingRecords++;
        return Place.WAITING;
    }

    private void append(Deque<Span> waiting, long offset) {
        Span last = waiting.peekLast();
        if (last != null && last.last + 1 == offset) {
            last.last = offset;
            return;
        }
        waiting.add(new Span(offset));
        spans++;
    }

    private void setFirst(KeyQueue queue, long offset, long nowMs) {
        queue.first = offset;
        queue.firstSinceMs = nowMs;
        byFirst.add(offset, queue);
    }

    /**
     * Removes records whose decisions are stored from the front of their queues.
     *
     * @param last inclusive
     * @param nextUnsettled returns the first offset, from a given one on, that has no stored decision. Waiting records can
     *     have one: retention has deleted them, or they were given out before the group was ordered
     */
    public void settle(long first, long last, LongUnaryOperator nextUnsettled, long nowMs) {
        for (KeyQueue each = byFirst.ceiling(first); each != null
                && each.first <= last; each = byFirst.ceiling(first)) {
            byFirst.removeAt(each.first);
            if (!advance(each, nextUnsettled, nowMs))
                byHash.remove(each.hash);
        }
    }

    /** Returns whether the queue has another record. */
    private boolean advance(KeyQueue queue, LongUnaryOperator nextUnsettled, long nowMs) {
        Deque<Span> waiting = queue.waiting;
        while (waiting != null && !waiting.isEmpty()) {
            Span span = waiting.element();
            long next = nextUnsettled.applyAsLong(span.first);
            queue.waitingRecords -= Math.min(next, span.last) + 1 - span.first;
            span.first = next + 1;
            if (span.first > span.last) {
                waiting.remove();
                spans--;
            }
            if (next <= span.last) {
                setFirst(queue, next, nowMs);
                freed.add(next);
                return true;
            }
        }
        return false;
    }

    /** Returns the oldest record that has stopped waiting, once. */
    public OptionalLong pollFreed() {
        Long offset = freed.poll();
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    /** Returns the keys with the most waiting records, with the most entries, and with the longest wait; each once. */
    public List<BlockedKey> mostBlocked() {
        List<KeyQueue> blocked = byFirst.stream().filter(each -> each.waitingRecords > 0).toList();
        return Stream.<ToLongFunction<KeyQueue>>of(each -> each.waitingRecords,
                each -> each.waiting == null ? 0 : each.waiting.size(), each -> -each.firstSinceMs)
                .flatMap(measure -> blocked.stream().max(Comparator.comparingLong(measure)).stream())
                .distinct()
                .map(each -> new BlockedKey(each.name, each.first, each.firstSinceMs, each.waitingRecords))
                .toList();
    }
}

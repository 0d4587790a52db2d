package io.tidemark.cli.consume;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the offsets from which a number of records are left in some partitions together. Offsets cannot be subtracted
 * for that: compaction leaves gaps, and markers and aborted records of transactions have offsets too. So it reads back
 * from the ends, in windows that grow, until it has enough records. Of several partitions, the newest records by their
 * timestamps count. Owned by the thread that polls.
 */
final class LastRecords {
    /** The most records whose offsets are in memory; that many are searched for in all partitions together. */
    static final int MAX_SEARCHED = 1_000_000;

    private static final long FIRST_WINDOW = 64;
    private static final int GROWTH = 4;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration STALLED = Duration.ofSeconds(30);

    private final Consumer<byte[], byte[]> consumer;
    private final Clock clock;
    private final int count;

    LastRecords(Consumer<byte[], byte[]> consumer, Clock clock, int count) {
        this.consumer = consumer;
        this.clock = clock;
        this.count = count;
    }

    private record Found(long offset, long timestampMs) {}

    /** The newest records of a partition, and the offset before which it has not been searched. */
    private static final class Tail {
        private final TopicPartition partition;
        private final long first;
        private final long end;
        private final Deque<Found> newest = new ArrayDeque<>();
        private long searchedFrom;

        Tail(TopicPartition partition, long first, long end) {
            this.partition = partition;
            this.first = first;
            this.end = end;
            this.searchedFrom = end;
        }

        /** Adds the records of an older window, as long as there are fewer than {@code count}. */
        void prepend(Deque<Found> older, int count) {
            while (!older.isEmpty() && newest.size() < count)
                newest.addFirst(older.removeLast());
        }

        long timestampMs() {
            return newest.getLast().timestampMs();
        }
    }

    /**
     * Returns the offset to begin with in each partition.
     *
     * @param first the offsets where the logs begin
     * @param ends the offsets where they end
     */
    Map<TopicPartition, Long> offsets(Map<TopicPartition, Long> first, Map<TopicPartition, Long> ends)
            throws CommandException {
        if ((long) count * ends.size() > MAX_SEARCHED)
            throw new CommandException("--last " + count + " is too much to search for in " + ends.size()
                    + " partitions; --from with a time or an offset needs no search");
        List<Tail> tails = new ArrayList<>();
        ends.forEach((partition, end) -> tails
                .add(new Tail(partition, Objects.requireNonNull(first.get(partition)), end)));
        long window = Math.max(count, FIRST_WINDOW);
        for (List<Tail> open = incomplete(tails); !open.isEmpty(); open = incomplete(open)) {
            search(open, window);
            window *= GROWTH;
        }
        return newestOfAll(tails);
    }

    private List<Tail> incomplete(List<Tail> tails) {
        return tails.stream().filter(tail -> tail.newest.size() < count && tail.searchedFrom > tail.first)
                .toList();
    }

    /** Reads one more window of each partition. */
    private void search(List<Tail> tails, long window) throws CommandException {
        Map<TopicPartition, Deque<Found>> found = new HashMap<>();
        Map<TopicPartition, Long> open = new HashMap<>();
        consumer.assign(tails.stream().map(tail -> tail.partition).toList());
        for (Tail tail : tails) {
            found.put(tail.partition, new ArrayDeque<>());
            open.put(tail.partition, tail.searchedFrom);
            consumer.seek(tail.partition, Math.max(tail.first, tail.searchedFrom - window));
        }
        read(open, found);
        consumer.unsubscribe(); // Otherwise the partitions would stay paused.
        for (Tail tail : tails) {
            tail.prepend(Objects.requireNonNull(found.get(tail.partition)), count);
            tail.searchedFrom = Math.max(tail.first, tail.searchedFrom - window);
        }
    }

    /** Reads until each open partition has reached the end of its window. */
    private void read(Map<TopicPartition, Long> open, Map<TopicPartition, Deque<Found>> found)
            throws CommandException {
        long lastProgressNanos = clock.monotonicNanos();
        while (!open.isEmpty()) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            for (TopicPartition partition : records.partitions())
                keep(records.records(partition), open.getOrDefault(partition, 0L),
                        Objects.requireNonNull(found.get(partition)));
            boolean hasEnded = open.entrySet().removeIf(this::isAtEnd);
            if (hasEnded || !records.isEmpty())
                lastProgressNanos = clock.monotonicNanos();
            else if (clock.monotonicNanos() - lastProgressNanos > STALLED.toNanos())
                throw new CommandException(
                        "Received no records from " + open.keySet().iterator().next() + " for "
                                + STALLED.toSeconds()
                                + " s; 'tidemark topics describe' shows whether it has a leader");
        }
    }

    private void keep(List<ConsumerRecord<byte[], byte[]>> records, long end, Deque<Found> found) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            if (record.offset() >= end)
                return;
            found.addLast(new Found(record.offset(), record.timestamp()));
            if (found.size() > count)
                found.removeFirst();
        }
    }

    private boolean isAtEnd(Map.Entry<TopicPartition, Long> window) {
        if (consumer.position(window.getKey()) < window.getValue())
            return false;
        consumer.pause(Set.of(window.getKey()));
        return true;
    }

    /** Takes the newest record again and again, always the last one that is left in a partition. */
    private Map<TopicPartition, Long> newestOfAll(List<Tail> tails) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        PriorityQueue<Tail> byTime = new PriorityQueue<>(
                Comparator.comparingLong(Tail::timestampMs).reversed());
        for (Tail tail : tails) {
            offsets.put(tail.partition, tail.end);
            if (!tail.newest.isEmpty())
                byTime.add(tail);
        }
        for (int taken = 0; taken < count; taken++) {
            Tail tail = byTime.poll();
            if (tail == null)
                break;
            offsets.put(tail.partition, tail.newest.removeLast().offset());
            if (!tail.newest.isEmpty())
                byTime.add(tail);
        }
        return offsets;
    }
}

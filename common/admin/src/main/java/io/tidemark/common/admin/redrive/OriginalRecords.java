package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records that dead letters are about, where they still are. Owned by the thread that polls.
 */
final class OriginalRecords {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration STALLED = Duration.ofSeconds(30);

    /** With more offsets than this between two records, the consumer goes to the second one instead of reading on. */
    private static final long MAX_READ_OVER = 1_000;

    /** The bound on the records that are returned together; one record may exceed it. */
    private static final long MAX_BYTES = 16 << 20;
    private static final int HEADER_BYTES = 100;

    private final Consumer<byte[], byte[]> consumer;
    private final Clock clock;

    /** The records of the current lookup, and their size. */
    private Map<RecordPlace, Optional<ConsumerRecord<byte[], byte[]>>> found = Map.of();
    private long foundBytes;

    OriginalRecords(Consumer<byte[], byte[]> consumer, Clock clock) {
        this.consumer = consumer;
        this.clock = clock;
    }

    /**
     * Looks up records, at least one and as many as fit into memory.
     *
     * @param places not empty; all in partitions that exist
     * @return those that were looked up, each with the record, or empty if it is gone
     */
    Map<RecordPlace, Optional<ConsumerRecord<byte[], byte[]>>> read(Collection<RecordPlace> places)
            throws CommandException {
        Map<TopicPartition, NavigableSet<Long>> wanted = new HashMap<>();
        for (RecordPlace each : places)
            wanted.computeIfAbsent(each.partition(), _ -> new TreeSet<>()).add(each.offset());
        Map<TopicPartition, Long> starts = consumer.beginningOffsets(wanted.keySet());
        Map<TopicPartition, Long> ends = consumer.endOffsets(wanted.keySet());
        found = new HashMap<>();
        foundBytes = 0;
        for (Map.Entry<TopicPartition, NavigableSet<Long>> each : wanted.entrySet()) {
            TopicPartition partition = each.getKey();
            NavigableSet<Long> offsets = each.getValue();
            noteGone(partition, offsets.headSet(Objects.requireNonNull(starts.get(partition)), false));
            noteGone(partition, offsets.tailSet(Objects.requireNonNull(ends.get(partition)), true));
            if (!offsets.isEmpty())
                read(partition, offsets);
            if (foundBytes >= MAX_BYTES)
                break;
        }
        return found;
    }

    /** Notes that records are gone, and removes them from those that are looked for. */
    private void noteGone(TopicPartition partition, NavigableSet<Long> offsets) {
        for (long offset : offsets)
            found.put(new RecordPlace(partition, offset), Optional.empty());
        offsets.clear();
    }

    /** Reads the records at ascending offsets, until all are found or gone, or memory is used up. */
    private void read(TopicPartition partition, NavigableSet<Long> offsets) throws CommandException {
        consumer.assign(List.of(partition));
        consumer.seek(partition, offsets.first());
        long position = offsets.first();
        long lastProgressNanos = clock.monotonicNanos();
        while (!offsets.isEmpty() && foundBytes < MAX_BYTES) {
            take(partition, offsets, consumer.poll(POLL).records(partition));
            if (consumer.position(partition) > position)
                lastProgressNanos = clock.monotonicNanos();
            else if (clock.monotonicNanos() - lastProgressNanos > STALLED.toNanos())
                throw RedriveLoop.stalled(partition, STALLED);
            position = consumer.position(partition);
            if (!offsets.isEmpty() && offsets.first() - position > MAX_READ_OVER)
                consumer.seek(partition, offsets.first());
        }
    }

    private void take(TopicPartition partition, NavigableSet<Long> offsets,
            List<ConsumerRecord<byte[], byte[]>> records) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            noteGone(partition, offsets.headSet(record.offset(), false));
            if (!offsets.remove(record.offset()))
                continue;
            found.put(new RecordPlace(partition, record.offset()), Optional.of(record));
            foundBytes += size(record.key()) + size(record.value());
            for (Header each : record.headers())
                foundBytes += HEADER_BYTES + each.key().length() + size(each.value());
            if (foundBytes >= MAX_BYTES)
                return;
        }
        noteGone(partition, offsets.headSet(consumer.position(partition), false));
    }

    private static long size(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}

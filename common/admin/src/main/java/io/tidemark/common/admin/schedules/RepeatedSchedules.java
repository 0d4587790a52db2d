package io.tidemark.common.admin.schedules;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.schedules.ScheduleClient.TargetCheck;
import io.tidemark.common.wire.ScheduleHeaders;
import io.tidemark.common.wire.ScheduleOrigin;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Finds the pending schedules that their targets already have, and ends them. A failover or a restore leaves such
 * schedules, since it can take a target from a later moment than the topic of schedules. Throws the exceptions of Kafka's
 * clients. Owned by one thread.
 */
final class RepeatedSchedules {
    /** With more due schedules than fit into this heap, the logs are read several times, each for a part of the ids. */
    static final int MAX_BYTES = 96 << 20;
    private static final int BYTES_BESIDE_ID = 200;
    /** Ids with one hash cannot be divided, so the parts stop getting smaller at some point. */
    private static final int MAX_PARTS = 1 << 10;
    private static final int MAX_TRANSACTION_RECORDS = 4_096;
    /** A schedule that is due later than this by the command's clock cannot have been delivered. */
    private static final long MAX_OWN_CLOCK_LAG_MS = 24 * 3_600_000L;
    /** A target with LogAppendTime stamps a delivery by its leader's clock, which may be this far behind. */
    private static final long MAX_LEADER_CLOCK_LAG_MS = 60_000;

    /** Creates the transactional producer when it is first needed, so that a user needs no right to write otherwise. */
    @FunctionalInterface
    interface TombstoneProducer {
        Producer<byte[], byte[]> get() throws CommandException;
    }

    private record DueSchedule(int partition, ScheduleOrigin origin, long dueMs, String target) {}

    private final String topic;
    private final RangeReader committed;
    private final RangeReader uncommitted;
    private final TargetCheck targetCheck;
    private final @Nullable TombstoneProducer tombstones;
    private final int maxBytes;
    /** The due schedules of the current part of the ids, as of {@link #readOffsets}. */
    private final Map<ByteBuffer, DueSchedule> due = new HashMap<>();
    private final Map<TopicPartition, Long> readOffsets = new HashMap<>();
    private long dueBytes;

    /** @param tombstones null if the schedules are only counted */
    RepeatedSchedules(String topic, RangeReader committed, RangeReader uncommitted, TargetCheck targetCheck,
            @Nullable TombstoneProducer tombstones, int maxBytes) {
        this.topic = topic;
        this.committed = committed;
        this.uncommitted = uncommitted;
        this.targetCheck = targetCheck;
        this.tombstones = tombstones;
        this.maxBytes = maxBytes;
    }

    /** Returns their number. */
    long end() throws CommandException {
        return end(0, 1);
    }

    private long end(int part, int parts) throws CommandException {
        if (!readDue(id -> (Utils.murmur2(Utils.toArray(id)) >>> Short.SIZE) % parts == part,
                parts < MAX_PARTS ? maxBytes : Long.MAX_VALUE))
            return end(part, 2 * parts) + end(part + parts, 2 * parts);
        List<ByteBuffer> delivered = findDelivered();
        for (int i = 0; tombstones != null && i < delivered.size(); i += MAX_TRANSACTION_RECORDS)
            writeTombstones(tombstones.get(),
                    delivered.subList(i, Math.min(delivered.size(), i + MAX_TRANSACTION_RECORDS)));
        return delivered.size();
    }

    /** Returns false if they do not fit. */
    private boolean readDue(Predicate<ByteBuffer> isWanted, long limitBytes) throws CommandException {
        due.clear();
        dueBytes = 0;
        List<TopicPartition> partitions = partitionsOf(topic);
        readOffsets.putAll(uncommitted.consumer().endOffsets(partitions));
        long latestDueMs = committed.clock().wallMs() + MAX_OWN_CLOCK_LAG_MS;
        return committed.allMatch(uncommitted.consumer().beginningOffsets(partitions), readOffsets,
                record -> {
                    ByteBuffer id = ByteBuffer.wrap(Objects.requireNonNullElse(record.key(), new byte[0]));
                    if (isWanted.test(id))
                        replace(id,
                                scheduleOf(record).filter(each -> each.dueMs() <= latestDueMs).orElse(null));
                    return dueBytes <= limitBytes;
                });
    }

    private void replace(ByteBuffer id, @Nullable DueSchedule schedule) {
        if ((schedule == null ? due.remove(id) : due.put(id, schedule)) != null)
            dueBytes -= BYTES_BESIDE_ID + id.remaining();
        if (schedule != null)
            dueBytes += BYTES_BESIDE_ID + id.remaining();
    }

    /** Returns nothing for a tombstone, and for a malformed schedule, which no leader delivers. */
    private static Optional<DueSchedule> scheduleOf(ConsumerRecord<byte[], byte[]> record) {
        String epoch = text(record, ScheduleHeaders.EPOCH);
        String target = text(record, ScheduleHeaders.TARGET_TOPIC).intern();
        if (record.value() == null || target.isEmpty())
            return Optional.empty();
        try {
            return Optional.of(new DueSchedule(record.partition(),
                    ScheduleOrigin.of(record.offset(), record.timestamp(), record.headers()),
                    epoch.isEmpty()
                            ? record.timestamp() + Long.parseLong(text(record, ScheduleHeaders.DELAY_MS))
                            : (long) (Double.parseDouble(epoch) * 1_000),
                    target));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** Reads each target from the time at which the first of its schedules was due. */
    private List<ByteBuffer> findDelivered() throws CommandException {
        Map<String, Long> firstDueMs = new HashMap<>();
        due.values().forEach(each -> firstDueMs.merge(each.target(), each.dueMs(), Math::min));
        if (!firstDueMs.isEmpty())
            targetCheck.require(firstDueMs.keySet());
        Map<TopicPartition, Long> times = new HashMap<>();
        firstDueMs.forEach((target, ms) -> partitionsOf(target)
                .forEach(each -> times.put(each, Math.max(0, ms - MAX_LEADER_CLOCK_LAG_MS))));
        Map<TopicPartition, Long> starts = new HashMap<>();
        uncommitted.consumer().offsetsForTimes(times).forEach((partition, first) -> {
            if (first != null)
                starts.put(partition, first.offset());
        });
        Set<ByteBuffer> delivered = new HashSet<>();
        committed.forEach(starts, uncommitted.consumer().endOffsets(starts.keySet()), record -> {
            Header id = record.headers().lastHeader(ScheduleHeaders.KEY);
            if (id != null && id.value() != null && isDelivery(record, due.get(ByteBuffer.wrap(id.value()))))
                delivered.add(ByteBuffer.wrap(id.value()));
        });
        return List.copyOf(delivered);
    }

    private boolean isDelivery(ConsumerRecord<byte[], byte[]> record, @Nullable DueSchedule schedule) {
        return schedule != null && record.topic().equals(schedule.target())
                && text(record, ScheduleHeaders.TOPIC).equals(topic)
                && text(record, ScheduleHeaders.OFFSET).equals(Long.toString(schedule.origin().offset()))
                && text(record, ScheduleHeaders.TIMESTAMP).equals(Long.toString(schedule.origin().second()));
    }

    /** As a leader does with its claims, it commits them only if the log shows that they delete no newer schedule. */
    private void writeTombstones(Producer<byte[], byte[]> producer, List<ByteBuffer> ids)
            throws CommandException {
        Map<ByteBuffer, Future<RecordMetadata>> sent = new HashMap<>();
        producer.beginTransaction();
        for (ByteBuffer id : ids) {
            DueSchedule schedule = due.get(id);
            if (schedule != null)
                sent.put(id,
                        producer.send(
                                new ProducerRecord<>(topic, schedule.partition(), Utils.toArray(id), null)));
        }
        producer.flush();
        Map<ByteBuffer, Long> ownOffsets = new HashMap<>();
        Map<TopicPartition, Long> ends = new HashMap<>(readOffsets);
        sent.forEach((id, future) -> {
            RecordMetadata written = resultOf(future);
            ownOffsets.put(id, written.offset());
            ends.merge(new TopicPartition(topic, written.partition()), written.offset() + 1, Math::max);
        });
        uncommitted.forEach(readOffsets, ends, record -> {
            ByteBuffer id = ByteBuffer.wrap(Objects.requireNonNullElse(record.key(), new byte[0]));
            if (record.offset() != ownOffsets.getOrDefault(id, -1L))
                due.remove(id);
        });
        readOffsets.putAll(ends);
        if (!ids.stream().allMatch(due::containsKey)) {
            producer.abortTransaction();
            throw new CommandException(
                    "A schedule that was already delivered has just been written again; repeat the command");
        }
        producer.commitTransaction();
    }

    private static RecordMetadata resultOf(Future<RecordMetadata> sent) {
        try {
            return sent.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException known ? known : new KafkaException(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** Returns none of a topic that does not exist. */
    private List<TopicPartition> partitionsOf(String name) {
        return uncommitted.consumer().partitionsFor(name).stream()
                .map(each -> new TopicPartition(name, each.partition())).toList();
    }

    private static String text(ConsumerRecord<byte[], byte[]> record, String header) {
        Header found = record.headers().lastHeader(header);
        return found == null || found.value() == null ? "" : Utils.utf8(found.value());
    }
}

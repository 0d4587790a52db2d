package io.tidemark.common.admin.schedules;

import io.tidemark.sim.SimulatedClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Topics of one partition in memory, with consumers and a transactional producer. */
final class MemoryLogs {
    private static final int MAX_POLL_RECORDS = 100;

    final SimulatedClock clock = new SimulatedClock();
    private final Map<String, List<ConsumerRecord<byte[], byte[]>>> logs = new HashMap<>();
    private final Set<ConsumerRecord<byte[], byte[]>> open = new HashSet<>();
    private final Set<ConsumerRecord<byte[], byte[]>> aborted = new HashSet<>();
    /** How many records the consumers have got, by topic. */
    final Map<String, Integer> reads = new HashMap<>();

    ConsumerRecord<byte[], byte[]> append(String topic, long timestampMs, String key, @Nullable String value,
            Map<String, String> headers) {
        List<ConsumerRecord<byte[], byte[]>> log = logs.computeIfAbsent(topic, _ -> new ArrayList<>());
        log.add(new ConsumerRecord<>(topic, 0, log.size(), timestampMs, TimestampType.CREATE_TIME, 0, 0,
                Utils.utf8(key),
                value == null ? null : Utils.utf8(value), new RecordHeaders(), Optional.empty()));
        headers.forEach((name, text) -> log.getLast().headers().add(name, Utils.utf8(text)));
        return log.getLast();
    }

    void leaveOpen(ConsumerRecord<byte[], byte[]> record) {
        open.add(record);
    }

    void abort(ConsumerRecord<byte[], byte[]> record) {
        aborted.add(record);
    }

    /** Returns the keys whose last committed record is no tombstone. */
    Set<String> liveKeys(String topic) {
        Set<String> keys = new HashSet<>();
        for (ConsumerRecord<byte[], byte[]> each : log(topic)) {
            if (open.contains(each) || aborted.contains(each))
                continue;
            keys.remove(Utils.utf8(each.key()));
            if (each.value() != null)
                keys.add(Utils.utf8(each.key()));
        }
        return keys;
    }

    private List<ConsumerRecord<byte[], byte[]>> log(String topic) {
        return logs.getOrDefault(topic, List.of());
    }

    Consumer<byte[], byte[]> consumer(IsolationLevel isolation) {
        return new MemoryLogConsumer(isolation == IsolationLevel.READ_COMMITTED);
    }

    Producer<byte[], byte[]> producer() {
        return new MemoryLogProducer();
    }

    private final class MemoryLogConsumer extends MockConsumer<byte[], byte[]> {
        private final boolean readsCommitted;

        MemoryLogConsumer(boolean readsCommitted) {
            super("none");
            this.readsCommitted = readsCommitted;
        }

        @Override
        public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> polled = new HashMap<>();
            for (TopicPartition partition : assignment()) {
                List<ConsumerRecord<byte[], byte[]>> read = log(partition.topic()).stream()
                        .skip(position(partition))
                        .limit(MAX_POLL_RECORDS).takeWhile(each -> !readsCommitted || !open.contains(each))
                        .toList();
                seek(partition, position(partition) + read.size());
                reads.merge(partition.topic(), read.size(), Integer::sum);
                polled.put(partition,
                        read.stream().filter(each -> !readsCommitted || !aborted.contains(each)).toList());
            }
            clock.advanceMs(timeout.toMillis());
            return new ConsumerRecords<>(polled, Map.of());
        }

        @Override
        public synchronized List<PartitionInfo> partitionsFor(String topic) {
            return logs.containsKey(topic)
                    ? List.of(new PartitionInfo(topic, 0, null, new Node[0], new Node[0])) : List.of();
        }

        @Override
        public synchronized Map<TopicPartition, Long> beginningOffsets(
                Collection<TopicPartition> partitions) {
            return partitions.stream().collect(Collectors.toMap(each -> each, _ -> 0L));
        }

        @Override
        public synchronized Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
            return partitions.stream()
                    .collect(Collectors.toMap(each -> each, each -> (long) log(each.topic()).size()));
        }

        @Override
        public synchronized Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
                Map<TopicPartition, Long> times) {
            Map<TopicPartition, OffsetAndTimestamp> found = new HashMap<>();
            times.forEach((partition, ms) -> found.put(partition,
                    log(partition.topic()).stream().filter(each -> each.timestamp() >= ms)
                            .findFirst().map(each -> new OffsetAndTimestamp(each.offset(), each.timestamp()))
                            .orElse(null)));
            return found;
        }
    }

    private final class MemoryLogProducer extends MockProducer<byte[], byte[]> {
        private final Set<ConsumerRecord<byte[], byte[]>> own = new HashSet<>();

        MemoryLogProducer() {
            initTransactions();
        }

        @Override
        public synchronized Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record) {
            ConsumerRecord<byte[], byte[]> stored = append(record.topic(), clock.wallMs(),
                    Utils.utf8(record.key()),
                    record.value() == null ? null : Utils.utf8(record.value()), Map.of());
            own.add(stored);
            open.add(stored);
            return CompletableFuture.completedFuture(
                    new RecordMetadata(new TopicPartition(record.topic(), 0), stored.offset(), 0, 0, 0, 0));
        }

        @Override
        public void commitTransaction() {
            super.commitTransaction();
            open.removeAll(own);
            own.clear();
        }

        @Override
        public void abortTransaction() {
            super.abortTransaction();
            aborted.addAll(own);
            open.removeAll(own);
            own.clear();
        }
    }
}

package io.tidemark.testing.system.groups;

import io.tidemark.testing.cluster.Pause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** A topic that is written at a steady rate, and a group that reads it, until {@link #finish} is called. */
final class GroupUnderLoad implements AutoCloseable {
    private static final int RECORD_BYTES = 100;
    private static final int ROUNDS_PER_S = 100;
    private static final int PATIENCE_S = 90;
    private static final int POLL_MS = 20;

    private final String topic;
    private final List<PartitionHistory> books;
    private final List<RecordingMember> members;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final List<Future<?>> running = new ArrayList<>();
    private final KafkaProducer<byte[], byte[]> producer;
    private final AtomicLong acknowledged = new AtomicLong();
    private long sent;
    private volatile @Nullable Exception failure;

    /**
     * The result.
     *
     * @param unread acknowledged records that no member read
     * @param readAgain records that were read again after the acknowledgement of their commit
     * @param repeated the total number of records that were read more than once
     * @param assignments the number of assignments after each member's first
     */
    record Outcome(long acknowledged, int unread, List<String> readAgain, long repeated, int assignments,
            long longestPauseMs) {}

    private GroupUnderLoad(String bootstrapServers, GroupProtocol protocol, String topic, int partitions,
            int members) {
        this.topic = topic;
        books = Stream.generate(PartitionHistory::new).limit(partitions).toList();
        this.members = Stream.iterate(1, number -> number + 1).limit(members)
                .map(number -> new RecordingMember(bootstrapServers, protocol, topic, "member-" + number,
                        books))
                .toList();
        producer = new KafkaProducer<>(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                ProducerConfig.ACKS_CONFIG, "all", ProducerConfig.LINGER_MS_CONFIG, 5,
                ProducerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 200), new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /** Starts with an existing, empty topic, and waits until all members have their partitions. */
    static GroupUnderLoad start(String bootstrapServers, GroupProtocol protocol, String topic, int partitions,
            int members,
            int recordsPerS) throws Exception {
        GroupUnderLoad load = new GroupUnderLoad(bootstrapServers, protocol, topic, partitions, members);
        for (RecordingMember each : load.members)
            load.running.add(load.threads.submit(each));
        load.await("every member has its share", () -> load.members.stream()
                .allMatch(each -> each.partitions() == partitions / members));
        load.running.add(load.clock.scheduleAtFixedRate(() -> load.write(recordsPerS / ROUNDS_PER_S), 0,
                TimeUnit.SECONDS.toMicros(1) / ROUNDS_PER_S, TimeUnit.MICROSECONDS));
        return load;
    }

    private void write(int records) {
        for (int i = 0; i < records; i++)
            writeOne((int) (sent++ % books.size()));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles the result.
    private void writeOne(int partition) {
        producer.send(new ProducerRecord<>(topic, partition, null, new byte[RECORD_BYTES]), (metadata, e) -> {
            if (e != null) {
                failure = e;
                return;
            }
            books.get(partition).acknowledged(metadata.offset(), System.nanoTime());
            acknowledged.incrementAndGet();
        });
    }

    private void await(String what, BooleanSupplier condition) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (!condition.getAsBoolean()) {
            for (Future<?> each : running) {
                if (each.isDone())
                    each.get();
            }
            if (failure != null)
                throw failure;
            if (System.nanoTime() > end)
                throw new AssertionError("Timed out waiting until " + what);
            Pause.ms(POLL_MS);
        }
    }

    /** Stops writing, and waits until the members have read all records, or for {@code PATIENCE_S} at most. */
    Outcome finish() throws Exception {
        int shares = members.stream().mapToInt(RecordingMember::assignments).sum() - members.size();
        running.removeLast().cancel(false);
        clock.close();
        producer.flush();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (unread() > 0 && System.nanoTime() < end)
            Pause.ms(POLL_MS);
        members.forEach(RecordingMember::end);
        for (Future<?> each : running)
            each.get(PATIENCE_S, TimeUnit.SECONDS);
        if (failure != null)
            throw failure;
        return new Outcome(acknowledged.get(), unread(),
                books.stream().flatMap(each -> each.readAgain().stream()).toList(),
                books.stream().mapToLong(PartitionHistory::repeated).sum(), shares,
                TimeUnit.NANOSECONDS.toMillis(
                        books.stream().mapToLong(PartitionHistory::longestPauseNanos).max().orElse(0)));
    }

    private int unread() {
        return books.stream().mapToInt(PartitionHistory::unread).sum();
    }

    @Override
    public void close() {
        members.forEach(RecordingMember::end);
        clock.shutdownNow();
        threads.close();
        producer.close();
    }
}

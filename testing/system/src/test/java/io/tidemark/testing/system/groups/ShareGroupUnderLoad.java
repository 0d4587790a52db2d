package io.tidemark.testing.system.groups;

import io.tidemark.testing.cluster.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** A topic that is written at a steady rate, and a share group that accepts its records, until {@link #finish}. */
final class ShareGroupUnderLoad implements AutoCloseable {
    private static final int ROUNDS_PER_S = 100;
    private static final int PATIENCE_S = 90;
    private static final int POLL_MS = 20;
    private static final Duration POLL = Duration.ofMillis(100);

    /**
     * The result.
     *
     * @param notAccepted acknowledged records that no consumer has accepted
     * @param uncertain records whose acceptance was not answered at least once
     * @param deliveredAgain records that came again after their acceptance was confirmed
     * @param repeated how many deliveries were not the record's first
     */
    record Outcome(long acknowledged, int notAccepted, int uncertain, List<String> deliveredAgain,
            long repeated) {}

    private record Position(TopicPartition partition, long offset) {}

    private final String topic;
    private final int partitions;
    private final Set<Position> written = ConcurrentHashMap.newKeySet();
    private final Set<Position> delivered = ConcurrentHashMap.newKeySet();
    private final Set<Position> accepted = ConcurrentHashMap.newKeySet();

    /** Records whose acceptance may have been stored although the answer was lost; then they never come again. */
    private final Set<Position> uncertain = ConcurrentHashMap.newKeySet();
    private final Queue<String> deliveredAgain = new ConcurrentLinkedQueue<>();
    private final AtomicLong repeated = new AtomicLong();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final List<Future<?>> running = new ArrayList<>();
    private final KafkaProducer<byte[], byte[]> producer;
    private long sent;
    private volatile boolean isEnding;
    private volatile @Nullable Exception failure;

    private ShareGroupUnderLoad(String bootstrapServers, String topic, int partitions) {
        this.topic = topic;
        this.partitions = partitions;
        producer = new KafkaProducer<>(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                ProducerConfig.LINGER_MS_CONFIG, 5, ProducerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 200),
                new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Starts with an existing, empty topic, and waits until the first records are accepted. */
    static ShareGroupUnderLoad start(String bootstrapServers, String group, String topic, int partitions,
            int consumers, int recordsPerS) throws Exception {
        ShareGroupUnderLoad load = new ShareGroupUnderLoad(bootstrapServers, topic, partitions);
        for (int i = 0; i < consumers; i++)
            load.running.add(load.threads.submit(() -> load.consume(bootstrapServers, group)));
        load.running.add(load.clock.scheduleAtFixedRate(() -> load.write(recordsPerS / ROUNDS_PER_S), 0,
                TimeUnit.SECONDS.toMicros(1) / ROUNDS_PER_S, TimeUnit.MICROSECONDS));
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (load.accepted.size() < recordsPerS) {
            load.check();
            if (System.nanoTime() > end)
                throw new AssertionError("only " + load.accepted.size() + " records were accepted");
            Pause.ms(POLL_MS);
        }
        return load;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles the result.
    private void write(int records) {
        for (int i = 0; i < records; i++)
            producer.send(new ProducerRecord<>(topic, (int) (sent++ % partitions), null, new byte[100]),
                    (metadata, e) -> {
                        if (e != null)
                            failure = e;
                        else
                            written.add(new Position(new TopicPartition(topic, metadata.partition()),
                                    metadata.offset()));
                    });
    }

    private void consume(String bootstrapServers, String group) {
        try (KafkaShareConsumer<byte[], byte[]> consumer = new KafkaShareConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                        ConsumerConfig.GROUP_ID_CONFIG,
                        group, ConsumerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 200),
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.setAcknowledgementCommitCallback(this::acknowledged);
            consumer.subscribe(List.of(topic));
            while (!isEnding) {
                for (ConsumerRecord<byte[], byte[]> each : consumer.poll(POLL))
                    delivered(each);
            }
        }
    }

    private void delivered(ConsumerRecord<byte[], byte[]> record) {
        Position position = new Position(new TopicPartition(record.topic(), record.partition()),
                record.offset());
        if (accepted.contains(position))
            deliveredAgain.add(position.toString());
        if (!delivered.add(position))
            repeated.incrementAndGet();
    }

    private void acknowledged(Map<TopicIdPartition, Set<Long>> offsets, @Nullable Exception error) {
        Set<Position> to = error == null ? accepted : uncertain;
        offsets.forEach((partition, all) -> all
                .forEach(each -> to.add(new Position(partition.topicPartition(), each))));
    }

    private void check() throws Exception {
        for (Future<?> each : running) {
            if (each.isDone())
                each.get();
        }
        if (failure != null)
            throw failure;
    }

    /** Stops writing, and waits until all records are accepted, or for {@code PATIENCE_S} at most. */
    Outcome finish() throws Exception {
        running.removeLast().cancel(false);
        clock.close();
        producer.flush();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (notAccepted() > 0 && System.nanoTime() < end) {
            check();
            Pause.ms(POLL_MS);
        }
        isEnding = true;
        for (Future<?> each : running)
            each.get(PATIENCE_S, TimeUnit.SECONDS);
        return new Outcome(written.size(), notAccepted(), uncertain.size(), List.copyOf(deliveredAgain),
                repeated.get());
    }

    private int notAccepted() {
        return (int) written.stream().filter(each -> !accepted.contains(each) && !uncertain.contains(each))
                .count();
    }

    @Override
    public void close() {
        isEnding = true;
        clock.shutdownNow();
        threads.close();
        producer.close();
    }
}

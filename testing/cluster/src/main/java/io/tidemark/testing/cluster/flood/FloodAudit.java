package io.tidemark.testing.cluster.flood;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;
import org.jspecify.annotations.Nullable;

/** Compares the records of a topic with the ledger of a flood. Used by one thread. */
public final class FloodAudit {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final int FETCH_BYTES = 4 << 20;

    private final Flood flood;
    private final FloodLedger ledger;
    private final BitSet seen = new BitSet();
    private long stored;
    private long foreign;

    FloodAudit(Flood flood, FloodLedger ledger) {
        this.flood = flood;
        this.ledger = ledger;
    }

    /**
     * Reads the topic from its start to its end. The records of earlier floods must have been deleted: one that is
     * found counts as a late duplicate.
     *
     * @throws TimeoutException if the end is not reached within {@code patience}
     */
    public static FloodCounts read(String bootstrapServers, Flood flood, int partitions, FloodLedger ledger,
            Duration patience) {
        FloodAudit audit = new FloodAudit(flood, ledger);
        Map<String, Object> settings = Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest", ConsumerConfig.RECEIVE_BUFFER_CONFIG, -1,
                ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES,
                ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, FETCH_BYTES,
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 10, ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 10_000);
        try (KafkaConsumer<ByteBuffer, ByteBuffer> consumer = new KafkaConsumer<>(settings,
                new ByteBufferDeserializer(), new ByteBufferDeserializer())) {
            consumer.assign(
                    IntStream.range(0, partitions).mapToObj(each -> new TopicPartition(flood.topic(), each))
                            .toList());
            audit.readAll(consumer, patience);
        }
        return audit.counts();
    }

    /** The ends are requested again, since copies that nobody waits for may still be replicated. */
    private void readAll(KafkaConsumer<ByteBuffer, ByteBuffer> consumer, Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        long before;
        do {
            before = stored;
            for (var end : consumer.endOffsets(consumer.assignment(), patience).entrySet()) {
                while (consumer.position(end.getKey(), patience) < end.getValue()) {
                    if (System.nanoTime() > deadline)
                        throw new TimeoutException(
                                end.getKey() + " was not read to its end within " + patience.toSeconds()
                                        + " s");
                    consumer.poll(POLL).forEach(each -> add(each.key(), each.serializedValueSize()));
                }
            }
        } while (stored > before);
    }

    void add(@Nullable ByteBuffer key, int valueBytes) {
        stored++;
        if (key == null || key.remaining() != 2 * Integer.BYTES || valueBytes != flood.recordBytes()) {
            foreign++;
            return;
        }
        int id = key.getInt();
        int number = key.getInt();
        if (id == flood.id() && ledger.state(number) != FloodLedger.UNSENT)
            seen.set(number);
        else if (id < 0 || id >= flood.id())
            foreign++;
    }

    FloodCounts counts() {
        long found = seen.stream().filter(each -> ledger.state(each) == FloodLedger.ACKNOWLEDGED).count();
        return new FloodCounts(ledger.sent(), ledger.acknowledged(), stored,
                stored - foreign - seen.cardinality(), ledger.acknowledged() - found, foreign);
    }
}

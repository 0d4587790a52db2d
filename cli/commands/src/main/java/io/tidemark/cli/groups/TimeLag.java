package io.tidemark.cli.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads how old the next record of a group is in each partition where it lags. Leaves out
 * partitions that were not read within {@link #MAX_TIME}.
 */
final class TimeLag {
    private static final Duration MAX_TIME = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    /** The most partitions that are read; those with the largest lag come first. */
    private static final int MAX_PARTITIONS = 1_000;

    /** Keeps fetch responses small enough for the heap that the launcher sets for commands. */
    private static final Map<String, Object> CONFIG = Map.of(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false,
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest",
            ConsumerConfig.FETCH_MAX_BYTES_CONFIG, 16 << 20,
            ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 1);

    /** The offset at which a group goes on in a partition, and how many records it lags. */
    record NextRecord(TopicPartition partition, long offset, long lag) {}

    private TimeLag() {}

    /** Returns the age of the next record in milliseconds; 0 where there is no lag. */
    static Map<TopicPartition, Long> read(ClusterClient clusterClient, List<NextRecord> partitions,
            Clock clock)
            throws CommandException {
        Map<TopicPartition, Long> ages = new HashMap<>();
        Map<TopicPartition, Long> positions = new HashMap<>();
        partitions.stream().sorted(Comparator.comparingLong(NextRecord::lag).reversed()).forEach(each -> {
            if (each.lag() == 0)
                ages.put(each.partition(), 0L);
            else if (positions.size() < MAX_PARTITIONS)
                positions.put(each.partition(), each.offset());
        });
        if (positions.isEmpty())
            return ages;
        Consumer<byte[], byte[]> consumer = clusterClient.consumer(CONFIG, Map.of());
        try {
            readAges(consumer, positions, ages, clock);
        } catch (KafkaException e) {
            throw clusterClient.failure(e);
        } finally {
            consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
        }
        return ages;
    }

    static void readAges(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> positions,
            Map<TopicPartition, Long> ages, Clock clock) {
        consumer.assign(positions.keySet());
        positions.forEach(consumer::seek);
        long startNanos = clock.monotonicNanos();
        int missing = positions.size();
        while (missing > 0 && clock.monotonicNanos() - startNanos < MAX_TIME.toNanos()) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            for (TopicPartition each : records.partitions()) {
                long timestampMs = records.records(each).getFirst().timestamp();
                if (timestampMs >= 0 && ages.put(each, Math.max(0, clock.wallMs() - timestampMs)) == null)
                    missing--;
                consumer.pause(Set.of(each));
            }
        }
    }

    /** Formats an age in its two largest units, such as "2h 5m". */
    static String text(long ageMs) {
        long seconds = TimeUnit.MILLISECONDS.toSeconds(ageMs);
        if (seconds < 60)
            return seconds + "s";
        if (seconds < 3_600)
            return seconds / 60 + "m " + seconds % 60 + "s";
        if (seconds < 86_400)
            return seconds / 3_600 + "h " + seconds % 3_600 / 60 + "m";
        return seconds / 86_400 + "d " + seconds % 86_400 / 3_600 + "h";
    }
}

package io.tidemark.testing.system.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * The content of an application's topic.
 *
 * @param leaderEpochs each record, with the leader epoch in which it was appended
 */
record ShopTopic(Map<PlacedNumber, Integer> leaderEpochs) {
    static final int PARTITIONS = 3;

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Reads topics up to their current ends, or somewhat beyond. */
    static Map<String, ShopTopic> readAll(ShopLogin login, List<String> names) {
        Map<String, ShopTopic> topics = new HashMap<>();
        names.forEach(name -> topics.put(name, new ShopTopic(new LinkedHashMap<>())));
        List<TopicPartition> partitions = names.stream()
                .flatMap(name -> IntStream.range(0, PARTITIONS)
                        .mapToObj(each -> new TopicPartition(name, each)))
                .toList();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try (var consumer = new KafkaConsumer<>(login.javaSettings(), new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            consumer.endOffsets(partitions).forEach((partition, end) -> {
                while (consumer.position(partition) < end) {
                    assertThat(System.nanoTime()).as("%s is read up to %d in time", partition, end)
                            .isLessThan(deadline);
                    consumer.poll(Duration.ofMillis(100))
                            .forEach(each -> Objects.requireNonNull(topics.get(each.topic())).add(each));
                }
            });
        }
        return topics;
    }

    private void add(ConsumerRecord<String, String> record) {
        assertThat(record.value()).isEqualTo(record.key());
        leaderEpochs.put(
                new PlacedNumber(Integer.parseInt(record.value()), record.partition(), record.offset()),
                record.leaderEpoch().orElse(-1));
    }

    /** The records, each partition's in the order of their offsets. */
    Set<PlacedNumber> records() {
        return leaderEpochs.keySet();
    }

    private List<PlacedNumber> partition(int partition) {
        return records().stream().filter(each -> each.partition() == partition).toList();
    }

    /** Requires each partition to be as the original's was at some time between two readings of it. */
    void requireBetween(String name, ShopTopic earlier, ShopTopic later) {
        for (int each = 0; each < PARTITIONS; each++) {
            List<PlacedNumber> log = partition(each);
            assertThat(log.size()).as("the records of %s-%d", name, each).isBetween(
                    earlier.partition(each).size(),
                    later.partition(each).size());
            assertThat(log).as("%s-%d", name, each).isEqualTo(later.partition(each).subList(0, log.size()));
        }
    }

    /** Whether the leader epoch changed between the stored records that were sent before and after a missing one. */
    boolean hasLeaderChangeAround(PlacedNumber missing) {
        List<PlacedNumber> log = partition(missing.partition());
        Comparator<PlacedNumber> byNumber = Comparator.comparingInt(PlacedNumber::number);
        Optional<Integer> before = log.stream().filter(each -> each.number() < missing.number()).max(byNumber)
                .map(leaderEpochs::get);
        Optional<Integer> after = log.stream().filter(each -> each.number() > missing.number()).min(byNumber)
                .map(leaderEpochs::get);
        return after.isPresent() && after.get() > before.orElse(0);
    }
}

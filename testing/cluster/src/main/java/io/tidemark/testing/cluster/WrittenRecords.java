package io.tidemark.testing.cluster;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** The numbered records of a topic, by partition, in log order. */
public record WrittenRecords(List<List<Long>> numbers) {
    private static final int MAX_COMPLAINTS = 10;

    /** Reads a topic from its beginning to its current end. */
    public static WrittenRecords read(String bootstrapServers, String topic, int partitions) {
        return read(Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers), topic, partitions);
    }

    /**
     * Reads a topic from its beginning to its current end.
     *
     * @param connection where the cluster is, and how to log in
     */
    public static WrittenRecords read(Map<String, Object> connection, String topic, int partitions) {
        List<TopicPartition> all = IntStream.range(0, partitions)
                .mapToObj(each -> new TopicPartition(topic, each)).toList();
        List<List<Long>> numbers = new ArrayList<>();
        all.forEach(_ -> numbers.add(new ArrayList<>()));
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(connection,
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            while (ends.entrySet().stream()
                    .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                for (ConsumerRecord<byte[], byte[]> each : consumer.poll(Duration.ofSeconds(1)))
                    numbers.get(each.partition()).add(ByteBuffer.wrap(each.value()).getLong());
            }
        }
        return new WrittenRecords(numbers);
    }

    /** Returns the first few errors: acknowledged records that are missing, duplicates, and records out of order. */
    public List<String> compare(List<List<Long>> acknowledged) {
        List<String> wrong = new ArrayList<>();
        for (int partition = 0; partition < numbers.size(); partition++) {
            BitSet there = new BitSet();
            long before = -1;
            for (long number : numbers.get(partition)) {
                if (there.get((int) number))
                    complain(wrong, partition, number, "is there twice");
                else if (number < before)
                    complain(wrong, partition, number, "comes after " + before);
                there.set((int) number);
                before = number;
            }
            for (long number : acknowledged.get(partition)) {
                if (!there.get((int) number))
                    complain(wrong, partition, number, "is missing");
            }
        }
        return wrong;
    }

    private static void complain(List<String> wrong, int partition, long number, String what) {
        if (wrong.size() < MAX_COMPLAINTS)
            wrong.add("record " + number + " of partition " + partition + " " + what);
    }
}

package io.tidemark.deploy.quickstart;

import io.tidemark.cli.users.ClientConfig;
import io.tidemark.common.admin.CommandException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads a whole topic with Kafka's consumer, as the only member of a group, and commits the offsets. */
final class ReadBack {
    private static final Duration READ_WITHIN = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(100);
    static final String GROUP = "readers";

    /** For records without a valid number header. */
    private static final int NO_NUMBER = -1;

    private final ClientConfig clientConfig;
    private final TimeLimit timeLimit;

    ReadBack(ClientConfig clientConfig, TimeLimit timeLimit) {
        this.clientConfig = clientConfig;
        this.timeLimit = timeLimit;
    }

    /** Reads all records up to the current end offsets, each partition's in their order. */
    List<SampleRecord> all() throws CommandException, InterruptedException {
        List<TopicPartition> partitions = IntStream.range(0, Topic.PARTITIONS)
                .mapToObj(each -> new TopicPartition(Topic.NAME, each))
                .toList();
        try (KafkaConsumer<String, String> consumer = consumer()) {
            consumer.subscribe(List.of(Topic.NAME));
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions,
                    timeLimit.within(READ_WITHIN));
            List<SampleRecord> records = new ArrayList<>();
            timeLimit.await("all partitions are read to their ends", READ_WITHIN, () -> {
                consumer.poll(POLL).forEach(each -> records.add(record(each)));
                return consumer.assignment().containsAll(partitions) && ends.entrySet()
                        .stream()
                        .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
            consumer.commitSync(timeLimit.within(READ_WITHIN));
            return records;
        } catch (KafkaException e) {
            throw new CommandException("Failed to consume: " + e.getMessage());
        }
    }

    private KafkaConsumer<String, String> consumer() {
        return new KafkaConsumer<>(clientConfig.and(Map.of(
                ConsumerConfig.GROUP_ID_CONFIG, GROUP, ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest")),
                new StringDeserializer(), new StringDeserializer());
    }

    private static SampleRecord record(ConsumerRecord<String, String> read) {
        Header number = read.headers().lastHeader(PacedWriter.NUMBER_HEADER);
        boolean isNumbered = number != null && number.value().length == Integer.BYTES;
        return new SampleRecord(isNumbered ? ByteBuffer.wrap(number.value()).getInt() : NO_NUMBER, read.key(),
                read.value());
    }
}

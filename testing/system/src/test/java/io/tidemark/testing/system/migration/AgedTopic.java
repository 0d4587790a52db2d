package io.tidemark.testing.system.migration;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/** The topics that {@link KafkaAging} writes to. Each leaves other traces in Kafka's files. */
enum AgedTopic {
    /** Its keys are overwritten and deleted. */
    TABLE(2, Map.of("cleanup.policy", "compact")),
    /** Each key is deleted soon after its write, so mostly tombstones and empty batches stay. */
    QUEUE(1, Map.of("cleanup.policy", "compact")),
    /** Compaction, retention by time and DeleteRecords all remove records. */
    WINDOW(1, Map.of("cleanup.policy", "compact,delete", "retention.ms", "20000")),
    /** Retention by size and DeleteRecords move its start into batches and transactions. */
    EVENTS(2, Map.of("retention.bytes", "30000")),
    /** It is compacted only in the first half of the run. */
    FORMER_TABLE(1, Map.of("cleanup.policy", "compact")),
    /**
     * It has few keys and no producer ids, and is compacted only at the end. That single pass leaves empty segments,
     * which a later one would merge.
     */
    BACKLOG(1, Map.of("segment.index.bytes", "72")),
    /** It is written only in the first half of the run, so all of its records expire. */
    EXPIRED(1, Map.of("retention.ms", "2000"));

    @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
    private final Map<String, String> cleanup;
    private final int partitionCount;

    AgedTopic(int partitionCount, Map<String, String> cleanup) {
        this.partitionCount = partitionCount;
        this.cleanup = cleanup;
    }

    static List<TopicPartition> allPartitions() {
        return Stream.of(values()).flatMap(each -> each.partitions().stream()).toList();
    }

    String topic() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether it is compacted at the end of the run. */
    boolean isCompacted() {
        return switch (this) {
            case TABLE, QUEUE, WINDOW, BACKLOG -> true;
            case EVENTS, FORMER_TABLE, EXPIRED -> false;
        };
    }

    List<TopicPartition> partitions() {
        return IntStream.range(0, partitionCount).mapToObj(each -> new TopicPartition(topic(), each))
                .toList();
    }

    NewTopic toNewTopic(SplittableRandom random) {
        Map<String, String> configs = smallSegments(random);
        configs.putAll(cleanup);
        if (random.nextInt(4) == 0)
            configs.put("message.timestamp.type", "LogAppendTime");
        if (random.nextInt(4) == 0)
            configs.put("compression.type", "gzip");
        return new NewTopic(topic(), partitionCount, (short) 3).configs(configs);
    }

    /** Kafka's {@code segment.bytes} is at least 1 MiB. Small indexes also keep its cleaner from merging all segments. */
    static Map<String, String> smallSegments(SplittableRandom random) {
        return new HashMap<>(Map.of("segment.ms", String.valueOf(random.nextInt(300, 2_000)),
                "segment.index.bytes", String.valueOf(random.nextInt(72, 400)),
                "index.interval.bytes", String.valueOf(random.nextInt(100, 1_000)),
                "delete.retention.ms", String.valueOf(random.nextInt(200, 3_000)),
                "file.delete.delay.ms", random.nextBoolean() ? "100" : "600000",
                "min.cleanable.dirty.ratio", "0.01"));
    }
}

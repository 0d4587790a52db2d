package io.tidemark.broker.api.records;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.Waits;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactedTopicTest {
    private static final int SEGMENT_BYTES = 1 << 20;

    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(strings = {"", "log.cleaner.io.max.bytes.per.second=-1"})
    void compactedTopicShrinksAndIgnoresRetentionTime(String noLimit) throws Exception {
        try (TestBroker broker = new TestBroker(root, "log.cleaner.backoff.ms=20", noLimit)) {
            Uuid id = broker.topic("t", 1, Map.of("cleanup.policy", "compact", "segment.bytes",
                    Integer.toString(SEGMENT_BYTES), "min.cleanable.dirty.ratio", "0.1"));
            broker.host.begin();
            for (int i = 0; i < 50; i++) write(broker, BY_ID_VERSION, "t", id, 0, large("key " + i % 3));
            PartitionLog log = Objects.requireNonNull(broker.store.log(new TopicPartition("t", 0)));
            assertThat(log.config().retention()).isEqualTo(LogConfig.Retention.FOR_EVER);
            Waits.until("the log is compacted", () -> log.cleanedUpTo() > 30);
            assertThat(log.logEndOffset()).isEqualTo(50);
            assertThat(log.sizeInBytes()).isLessThan(2L * SEGMENT_BYTES);
            CountDownLatch released = new CountDownLatch(1);
            broker.host.stop(released::countDown);
            assertThat(released.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static MemoryRecords large(String key) {
        return MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(T0, key.getBytes(StandardCharsets.UTF_8), new byte[100_000]));
    }
}

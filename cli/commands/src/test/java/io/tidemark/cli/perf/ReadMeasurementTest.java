package io.tidemark.cli.perf;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.Progress;
import io.tidemark.sim.SimulatedClock;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ReadMeasurementTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final SimulatedClock clock = new SimulatedClock();
    private final EarlyEnd end = new EarlyEnd();
    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
    private final ReadMeasurement measurement = new ReadMeasurement(clock,
            new Progress(new PrintWriter(new StringWriter()), clock), end);

    @Test
    void timeCountsFromThePollThatReturnsTheFirstRecords() {
        consumer.assign(List.of(PARTITION));
        consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
        consumer.seek(PARTITION, 0);
        consumer.schedulePollTask(() -> clock.advanceMs(700)); // Nothing yet.
        for (int offset = 0; offset < 2; offset++) {
            long next = offset;
            consumer.schedulePollTask(() -> {
                clock.advanceMs(100);
                consumer.addRecord(new ConsumerRecord<>("t", 0, next, new byte[0], new byte[50]));
            });
        }
        measurement.run(consumer, Map.of(PARTITION, 2L), Long.MAX_VALUE, Duration.ofSeconds(5));
        assertThat(measurement.total().records()).isEqualTo(2);
        assertThat(measurement.total().seconds()).isEqualTo(0.2);
        assertThat(measurement.waits().count()).isEqualTo(2);
    }

    @Test
    void anEmptyTopicEndsAtOnce() {
        consumer.assign(List.of(PARTITION));
        consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
        consumer.seek(PARTITION, 0);
        measurement.run(consumer, Map.of(PARTITION, 0L), Long.MAX_VALUE, Duration.ofSeconds(5));
        assertThat(measurement.total()).hasToString("0 records in 0.0 s: 0 records/s, 0.00 MB/s");
    }

    @Test
    void aGroupMemberWithoutPartitionsEndsAfterTheDuration() {
        for (int i = 0; i < 5; i++)
            consumer.schedulePollTask(() -> clock.advanceMs(1_000));
        measurement.run(consumer, Map.of(PARTITION, 2L), Long.MAX_VALUE, Duration.ofSeconds(5));
        assertThat(measurement.total().records()).isZero();
    }
}

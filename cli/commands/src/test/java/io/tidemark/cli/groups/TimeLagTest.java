package io.tidemark.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedClock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class TimeLagTest {
    private static final TopicPartition READ = new TopicPartition("t", 0);
    private static final TopicPartition SILENT = new TopicPartition("t", 1);

    private final SimulatedClock clock = new SimulatedClock();
    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");

    @Test
    void theAgeIsThatOfTheRecordAtTheCommittedOffset() {
        consumer.updateBeginningOffsets(Map.of(READ, 0L, SILENT, 0L));
        consumer.schedulePollTask(() -> {
            for (int offset = 4; offset < 7; offset++)
                consumer.addRecord(record(offset, clock.wallMs() - 10_000L * (7 - offset)));
        });
        // A partition that returns nothing ends the reading after three seconds.
        for (int i = 0; i < 3; i++)
            consumer.schedulePollTask(() -> clock.advanceMs(1_000));
        Map<TopicPartition, Long> ages = new HashMap<>();
        TimeLag.readAges(consumer, Map.of(READ, 5L, SILENT, 3L), ages, clock);
        assertThat(ages).isEqualTo(Map.of(READ, 20_000L));
    }

    private static ConsumerRecord<byte[], byte[]> record(long offset, long timestampMs) {
        return new ConsumerRecord<>("t", 0, offset, timestampMs, TimestampType.CREATE_TIME, 0, 0, new byte[0],
                new byte[0], new RecordHeaders(), Optional.empty());
    }

    @Test
    void anAgeHasItsTwoLargestUnits() {
        assertThat(TimeLag.text(59_999)).isEqualTo("59s");
        assertThat(TimeLag.text(125_000)).isEqualTo("2m 5s");
        assertThat(TimeLag.text(7_500_000)).isEqualTo("2h 5m");
        assertThat(TimeLag.text(90_000_000)).isEqualTo("1d 1h");
    }
}

package io.tidemark.cli.consume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.sim.SimulatedClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class LastRecordsTest {
    private static final TopicPartition ZERO = new TopicPartition("t", 0);
    private static final TopicPartition ONE = new TopicPartition("t", 1);

    private final Map<TopicPartition, List<Long>> logs = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final SimulatedClock clock = new SimulatedClock();
    private int polls;

    /**
     * A consumer of {@link #logs}: a poll delivers all records of a window, and moves past the gap behind the last one.
     * The timestamp of a record is its offset.
     */
    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest") {
        @Override
        public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            polls++;
            for (TopicPartition partition : assignment())
                logs.getOrDefault(partition, List.of()).stream()
                        .filter(offset -> offset >= position(partition))
                        .forEach(offset -> addRecord(dated(partition, offset)));
            ConsumerRecords<byte[], byte[]> records = super.poll(timeout);
            assignment().forEach(partition -> seek(partition, end(partition)));
            return records;
        }
    };

    private long end(TopicPartition partition) {
        return ends.getOrDefault(partition, 0L);
    }

    private static ConsumerRecord<byte[], byte[]> dated(TopicPartition partition, long offset) {
        return new ConsumerRecord<>(partition.topic(), partition.partition(), offset, offset,
                TimestampType.CREATE_TIME, 0, 0, null, new byte[0], new RecordHeaders(), Optional.empty());
    }

    private void log(TopicPartition partition, long end, Long... offsets) {
        logs.put(partition, List.of(offsets));
        ends.put(partition, end);
    }

    private Map<TopicPartition, Long> last(int count) throws CommandException {
        Map<TopicPartition, Long> first = new HashMap<>();
        ends.keySet().forEach(partition -> first.put(partition, 0L));
        consumer.updateBeginningOffsets(first);
        return new LastRecords(consumer, clock, count).offsets(first, ends);
    }

    @Test
    void gapsAreNotCounted() throws Exception {
        log(ZERO, 100_000, 3L, 70L, 50_000L, 99_990L);
        assertThat(last(3)).containsExactly(Map.entry(ZERO, 70L));
        assertThat(polls).isGreaterThan(1);
    }

    @Test
    void ofALogThatHasFewerAllAreThere() throws Exception {
        log(ZERO, 5, 2L, 3L);
        assertThat(last(10)).containsExactly(Map.entry(ZERO, 2L));
    }

    @Test
    void ofSeveralPartitionsTheNewestCount() throws Exception {
        log(ZERO, 10, 1L, 2L, 9L);
        log(ONE, 9, 6L, 7L, 8L);
        assertThat(last(1)).containsOnly(Map.entry(ZERO, 9L), Map.entry(ONE, 9L));
        assertThat(last(3)).containsOnly(Map.entry(ZERO, 9L), Map.entry(ONE, 7L));
        assertThat(last(5)).containsOnly(Map.entry(ZERO, 2L), Map.entry(ONE, 6L));
    }

    @Test
    void emptyPartitionsBeginAtTheirEnd() throws Exception {
        log(ZERO, 0);
        log(ONE, 7);
        assertThat(last(2)).containsOnly(Map.entry(ZERO, 0L), Map.entry(ONE, 7L));
    }

    @Test
    void aSearchThatTakesTooMuchMemoryIsRefused() {
        log(ZERO, 0);
        log(ONE, 0);
        assertThatThrownBy(() -> last(LastRecords.MAX_SEARCHED)).isInstanceOf(CommandException.class)
                .hasMessageContaining("--from");
    }
}

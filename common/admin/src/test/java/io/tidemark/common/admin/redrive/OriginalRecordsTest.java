package io.tidemark.common.admin.redrive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.sim.SimulatedClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class OriginalRecordsTest {
    private static final TopicPartition BILLS = new TopicPartition("bills", 0);

    private final LogConsumer consumer = new LogConsumer();
    private final OriginalRecords originals = new OriginalRecords(consumer, new SimulatedClock());

    private static List<ConsumerRecord<byte[], byte[]>> records(TopicPartition partition, String value,
            long... offsets) {
        return LongStream.of(offsets)
                .mapToObj(offset -> LetterFixture.record(partition, offset, 0, null, value, Map.of()))
                .toList();
    }

    private static List<RecordPlace> places(TopicPartition partition, long... offsets) {
        return LongStream.of(offsets).mapToObj(offset -> new RecordPlace(partition, offset)).toList();
    }

    @Test
    void headersCountTowardsTheMemory() throws Exception {
        consumer.log(BILLS, 0, 4, LongStream.range(0, 4).mapToObj(
                offset -> LetterFixture.record(BILLS, offset, 0, null, "", Map.of("h", "x".repeat(7 << 20))))
                .toList());

        assertThat(originals.read(places(BILLS, 0, 1, 2, 3))).hasSize(3);
    }

    @Test
    void recordsAreFoundOrGone() throws Exception {
        consumer.log(LetterFixture.ORDERS, 10, 9_000,
                records(LetterFixture.ORDERS, "v", 10, 11, 13, 14, 15, 16, 17, 18, 19, 20, 8_000));
        // Deleted, there, compacted, far behind the others, and never written.
        Map<RecordPlace, Optional<ConsumerRecord<byte[], byte[]>>> found = originals
                .read(places(LetterFixture.ORDERS, 9, 10, 12, 20, 8_000, 8_001, 9_000, 9_001));
        Map<Long, Boolean> there = new HashMap<>();
        found.forEach((place, record) -> {
            record.ifPresent(each -> assertThat(each.offset()).isEqualTo(place.offset()));
            there.put(place.offset(), record.isPresent());
        });
        assertThat(there).isEqualTo(Map.of(9L, false, 10L, true, 12L, false, 20L, true, 8_000L, true, 8_001L,
                false, 9_000L, false, 9_001L, false));
    }

    @Test
    void whatDoesNotFitIntoMemoryComesWithTheNextLookup() throws Exception {
        String large = "x".repeat(7 << 20);
        consumer.log(LetterFixture.ORDERS, 0, 4, records(LetterFixture.ORDERS, large, 0, 1, 2, 3));
        consumer.log(BILLS, 0, 1, records(BILLS, "v", 0));
        List<RecordPlace> open = new java.util.ArrayList<>(places(LetterFixture.ORDERS, 0, 1, 2, 3));
        open.addAll(places(BILLS, 0));
        int lookups = 0;
        while (!open.isEmpty()) {
            Map<RecordPlace, ?> found = originals.read(open);
            assertThat(found).isNotEmpty().hasSizeLessThan(5);
            open.removeAll(found.keySet());
            lookups++;
        }
        assertThat(lookups).isEqualTo(2);
    }

    @Test
    void aPartitionThatReturnsNothingEndsTheLookup() {
        SimulatedClock clock = new SimulatedClock();
        MockConsumer<byte[], byte[]> silent = new MockConsumer<>("earliest") {
            @Override
            public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                clock.advanceMs(timeout.toMillis());
                return super.poll(timeout);
            }
        };
        silent.updateBeginningOffsets(Map.of(LetterFixture.ORDERS, 0L));
        silent.updateEndOffsets(Map.of(LetterFixture.ORDERS, 5L));
        assertThatThrownBy(() -> new OriginalRecords(silent, clock).read(places(LetterFixture.ORDERS, 3)))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith("Received no records from orders-1 for 30 s");
    }
}

package io.tidemark.broker.rest.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class TakenBatchesTest {
    private static final Uuid TOPIC_ID = new Uuid(1, 2);

    @Test
    void onlyLockedRecordsAreDeliveredAndLockedOffsetsWithoutOneAreGaps() {
        MemoryRecordsBuilder compacted = MemoryRecords.builder(ByteBuffer.allocate(1_000), Compression.NONE,
                TimestampType.CREATE_TIME, 10);
        LongStream.of(10, 11, 13, 14, 15)
                .forEach(each -> compacted.appendWithOffset(each, new SimpleRecord(0, new byte[1])));
        TakenBatches taken = new TakenBatches(TOPIC_ID, 7, 1_000, List.of(new PartitionData()
                .setPartitionIndex(3).setRecords(compacted.build())
                .setAcquiredRecords(List.of(range(11, 13, 2), range(15, 15, 1)))));

        TakenBatches.Selection selection = taken.select();

        assertThat(selection.records()).extracting(each -> each.offset() + " x " + taken.deliveryCount(each))
                .containsExactly("11 x 2", "13 x 2", "15 x 1");
        assertThat(selection.gaps()).containsExactly(new Receipt(TOPIC_ID, 3, 12, 7));
        assertThat(selection.surplus()).isEmpty();
    }

    @Test
    void onlyARecordThatFitsIntoNoReplyLacksItsContent() {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE,
                IntStream.of(5 << 20, 3 << 20, 2 << 20, 1)
                        .mapToObj(each -> new SimpleRecord(0, new byte[each]))
                        .toArray(SimpleRecord[]::new));

        TakenBatches.Selection selection = allOf(batch, 4).select();

        assertThat(selection.records()).extracting(each -> each.omission() != null).containsExactly(true,
                false);
        assertThat(selection.surplus()).extracting(Receipt::offset).containsExactly(2L, 3L);
        assertThat(selection.gaps()).isEmpty();
    }

    @Test
    void theRecordsOfADamagedBatchComeWithTheReason() {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(0, new byte[9]));
        batch.buffer().put(batch.sizeInBytes() - 2, (byte) 1);

        assertThat(allOf(batch, 1).select().records()).singleElement()
                .satisfies(each -> assertThat(each.omission()).contains("checksum"));
    }

    private static TakenBatches allOf(MemoryRecords batch, int count) {
        return new TakenBatches(TOPIC_ID, 7, 1_000,
                List.of(new PartitionData().setRecords(batch)
                        .setAcquiredRecords(List.of(range(0, count - 1, 1)))));
    }

    private static AcquiredRecords range(long first, long last, int deliveryCount) {
        return new AcquiredRecords().setFirstOffset(first).setLastOffset(last)
                .setDeliveryCount((short) deliveryCount);
    }
}

package io.tidemark.broker.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaderReadsTest {
    private static final String TOPIC = "orders";

    @Test
    void aSearchNamesADiskThatHangsAndReadsOnAfterwards(@TempDir Path root) throws Exception {
        try (TestBroker broker = new TestBroker(root)) {
            broker.topic(TOPIC, 1);
            MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[10]));
            ProduceRequestData produce = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
            produce.topicData().add(new TopicProduceData().setName(TOPIC)
                    .setPartitionData(List.of(new PartitionProduceData().setRecords(batch))));
            broker.sendAndReceive(ApiKeys.PRODUCE, 9, produce);
            broker.evict(TOPIC);
            LeaderReads reads = new LeaderReads(broker.host,
                    Objects.requireNonNull(broker.images.get().topics().topic(TOPIC)), true, 1 << 20);

            assertThat(reads.read(0, 0)).isEqualTo(new BatchSource.Obstacle("its disk is busy"));

            broker.releaseLoads();
            assertThat(reads.read(0, 0)).isInstanceOfSatisfying(BatchSource.ReadBatches.class,
                    read -> assertThat(read.bytes().remaining()).isEqualTo(batch.sizeInBytes()));
        }
    }
}

package io.tidemark.broker.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.common.status.ScanGap;
import io.tidemark.common.status.ScanRange;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScannedRange;
import io.tidemark.sim.SimulatedClock;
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

class SearchServiceTest {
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
            ScanStep.Source source = SearchService.source(broker.host,
                    Objects.requireNonNull(broker.images.get().topics().topic(TOPIC)), true,
                    SearchService::await);

            assertThat(step(source, 1 << 20).getObstacle()).isEqualTo("its disk is busy");

            broker.releaseLoads();
            assertThat(step(source, 1 << 20).getMatchesList()).hasSize(1);
            assertThat(step(source, batch.sizeInBytes() - 1).getGapsList()).singleElement()
                    .returns(1L, ScanGap::getTo).extracting(ScanGap::getReason).asString()
                    .startsWith("the batch has more than");
        }
    }

    private static ScannedRange step(ScanStep.Source source, int maxBatchBytes) {
        ScanRequest request = ScanRequest.newBuilder().addRanges(ScanRange.newBuilder().setTo(1)).build();
        return new ScanStep(request, source,
                new RecordMatcher(request.getFilter(), new ScanStepTest.ReversingDecoder()),
                new SimulatedClock(), maxBatchBytes).run().getRanges(0);
    }
}

package io.tidemark.broker.net.activity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.junit.jupiter.api.Test;

class ConnectionActivityTest {
    @Test
    void onlyAFewWrittenTopicsOfARequestWithoutAResponseAreKept() {
        ProduceRequestData request = new ProduceRequestData();
        request.topicData().add(new TopicProduceData().setName("without-partitions"));
        for (int i = 0; i < TopicUses.MAX_USES; i++)
            request.topicData().add(new TopicProduceData().setName("t" + i)
                    .setPartitionData(List.of(new PartitionProduceData())));

        assertThat(ConnectionActivity.unacknowledgedTopics(request.setAcks((short) 0))).startsWith("t0")
                .hasSize(256);
        assertThat(ConnectionActivity.unacknowledgedTopics(request.setAcks((short) 1))).isEmpty();
    }
}

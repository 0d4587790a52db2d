package io.tidemark.broker.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.junit.jupiter.api.Test;

class ShardHintsTest {
    @Test
    void aResponseHasALimitedNumberOfHints() {
        List<PartitionData> partitions = Stream.generate(PartitionData::new).limit(ShardHints.MAX_HINTS + 1)
                .toList();
        FetchableTopicResponse topic = new FetchableTopicResponse().setPartitions(partitions);

        ShardHints.addTo(new FetchResponseData().setResponses(List.of(topic)), _ -> 7);

        assertThat(partitions.stream().map(ShardHints::of)).endsWith(7, ShardHints.NONE);
    }
}

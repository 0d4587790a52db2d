package io.tidemark.broker.transaction.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddPartitionsToTxnApiTest {
    @Test
    void aMirrorsCopyJoinsNoTransaction(@TempDir Path root) throws Exception {
        try (TestBroker broker = new TestBroker(root, new TestTransactions())) {
            broker.makeReadOnly(broker.topic("t", 1));
            AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData()
                    .setV3AndBelowTransactionalId("id");
            request.v3AndBelowTopics()
                    .add(new AddPartitionsToTxnTopic().setName("t").setPartitions(List.of(0)));

            AddPartitionsToTxnResponseData response = broker.sendAndReceive(ApiKeys.ADD_PARTITIONS_TO_TXN, 3,
                    request);

            assertThat(response.resultsByTopicV3AndBelow().find("t").resultsByPartition().find(0)
                    .partitionErrorCode())
                    .isEqualTo(Errors.POLICY_VIOLATION.code());
        }
    }
}

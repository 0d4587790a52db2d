package io.tidemark.testing.conformance.record;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import java.util.List;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of OffsetForLeaderEpoch. */
final class OffsetForLeaderEpochScenarios {
    static OffsetForLeaderEpochRequestData ask(String topic, int partition, int current, int epoch) {
        var request = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
        request.topics().mustAdd(new OffsetForLeaderTopic().setTopic(topic).setPartitions(List.of(
                new OffsetForLeaderPartition().setPartition(partition).setCurrentLeaderEpoch(current)
                        .setLeaderEpoch(epoch))));
        return request;
    }

    @Scenario("the current epoch, a future one, a negative one; every version")
    void epochs(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.write(topic, 0, TestBatch.of("x", "y").build());
        for (int epoch : new int[] {0, 1, 50, -1, -2})
            client.each("epoch " + epoch, ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                    version -> ask(topic, 0, -1, epoch));
    }

    @Scenario("the current epoch checked")
    void currentEpoch(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int c : new int[] {0, 1, -2}) client.step("current " + c, ask(topic, 0, c, 0));
    }

    @Scenario("topics and partitions that do not exist, an empty partition")
    void unknown(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.each("topic", ApiKeys.OFFSET_FOR_LEADER_EPOCH, version -> ask(client.name("none"), 0, -1, 0));
        client.step("partition", ask(topic, 4, -1, 0));
        client.step("empty", ask(topic, 0, -1, 0));
    }
}

package io.tidemark.testing.conformance.record;

import static io.tidemark.testing.conformance.scenario.TopicRequests.ints;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;

/** Scenarios of DescribeProducers. */
final class DescribeProducersScenarios {
    static DescribeProducersRequestData of(String topic, int... partitions) {
        var request = new DescribeProducersRequestData();
        request.topics().add(new TopicRequest().setName(topic).setPartitionIndexes(ints(partitions)));
        return request;
    }

    @Scenario("after an idempotent write, and before any")
    void active(ScenarioClient client) {
        String topic = client.topic("a", 2);
        long producerId = client.producerId().producerId();
        client.step("before", of(topic, 0), 0);
        client.write(topic, 0, TestBatch.of("x", "y").producer(producerId, 0, 0).build());
        client.step("after", of(topic, 0, 1), 0);
        client.write(topic, 0, TestBatch.of("z").producer(producerId, 0, 2).build());
        client.step("after more", of(topic, 0), 0);
    }

    @Scenario("topics and partitions that do not exist")
    void unknown(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("topic", of(client.name("none"), 0), 0);
        client.step("partition", of(topic, 8), 0);
        client.step("invalid topic", of("a/b", 0), 0);
    }
}

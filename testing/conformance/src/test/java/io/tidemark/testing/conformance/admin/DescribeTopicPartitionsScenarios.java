package io.tidemark.testing.conformance.admin;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;

/** Scenarios of DescribeTopicPartitions. */
final class DescribeTopicPartitionsScenarios {
    private static DescribeTopicPartitionsRequestData of(String... topics) {
        DescribeTopicPartitionsRequestData request = new DescribeTopicPartitionsRequestData();
        for (String s : topics) request.topics().add(new TopicRequest().setName(s));
        return request;
    }

    private static Cursor cursor(String topic, int p) {
        return new Cursor().setTopicName(topic).setPartitionIndex(p);
    }

    @Scenario("known, unknown and invalid topics")
    void basic(ScenarioClient client) {
        String topic = client.topic("a", 3);
        client.step("known", of(topic), 0);
        client.step("unknown", of(client.name("none")), 0);
        client.step("invalid", of("a/b"), 0);
        client.step("mixed", of(topic, client.name("none")), 0);
        client.step("twice", of(topic, topic), 0);
    }

    @Scenario("a limit on the partitions, and the cursor to the next page")
    void limitAndCursor(ScenarioClient client) {
        String topic = client.topic("a", 3);
        String second = client.topic("b", 2);
        client.step("limit 1", of(topic, second).setResponsePartitionLimit(1), 0);
        client.step("limit 3", of(topic, second).setResponsePartitionLimit(3), 0);
        client.step("limit 4", of(second, topic).setResponsePartitionLimit(4), 0);
        client.step("limit 5", of(second, topic).setResponsePartitionLimit(5), 0);
        client.step("cursor in the first",
                of(topic, second).setResponsePartitionLimit(2).setCursor(cursor(topic, 2)), 0);
        client.step("cursor at the second", of(topic, second).setCursor(cursor(second, 0)), 0);
        client.step("cursor in the second", of(topic, second).setCursor(cursor(second, 1)), 0);
    }

    @Scenario("limits and cursors that make no sense")
    void strange(ScenarioClient client) {
        String topic = client.topic("a", 3);
        String second = client.topic("b", 1);
        client.step("limit 0", of(topic).setResponsePartitionLimit(0), 0);
        client.step("limit -1", of(topic).setResponsePartitionLimit(-1), 0);
        client.step("cursor at a negative partition", of(topic).setCursor(cursor(topic, -1)), 0);
        client.step("cursor beyond the last partition", of(topic, second).setCursor(cursor(topic, 9)), 0);
        client.step("cursor at a topic not asked for", of(second).setCursor(cursor(topic, 1)), 0);
        client.step("cursor past all topics", of(topic).setCursor(cursor(client.name("z"), 0)), 0);
    }
}

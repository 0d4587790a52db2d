package io.tidemark.testing.conformance.admin;

import static io.tidemark.testing.conformance.scenario.ScenarioClient.NODE;
import static io.tidemark.testing.conformance.scenario.TopicRequests.ints;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData.ListPartitionReassignmentsTopics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** Scenarios of leader elections and reassignments on a single node. */
final class ElectionsScenarios {
    static ElectLeadersRequestData elect(int type, String topic, int... partitions) {
        var request = new ElectLeadersRequestData().setElectionType((byte) type).setTimeoutMs(5000);
        request.topicPartitions()
                .mustAdd(new TopicPartitions().setTopic(topic).setPartitions(ints(partitions)));
        return request;
    }

    static AlterPartitionReassignmentsRequestData reassign(String topic, int partition,
            int @Nullable... replicas) {
        return new AlterPartitionReassignmentsRequestData().setTimeoutMs(5000)
                .setTopics(List.of(new ReassignableTopic()
                        .setName(topic)
                        .setPartitions(List.of(new ReassignablePartition().setPartitionIndex(partition)
                                .setReplicas(replicas == null ? null : ints(replicas))))));
    }

    @Scenario("preferred and unclean elections that are not needed; every version")
    void electLeaders(ScenarioClient client) {
        String topic = client.topic("a", 2);
        for (int version = 0; version <= ApiKeys.ELECT_LEADERS.latestVersion(false); version++) {
            client.step("preferred", elect(0, topic, 0, 1), version);
            if (version > 0)
                client.step("unclean", elect(1, topic, 0), version);
        }
    }

    @Scenario("elections where there is nothing to elect")
    void electUnknown(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("topic", elect(0, client.name("none"), 0));
        client.step("partition", elect(0, topic, 9));
        client.step("type 7", elect(7, topic, 0));
        client.step("no partitions", elect(0, topic));
    }

    @Scenario("reassignments that are refused or change nothing")
    void reassignments(ScenarioClient client) {
        String topic = client.topic("a", 2);
        for (int version = 0; version <= ApiKeys.ALTER_PARTITION_REASSIGNMENTS
                .latestVersion(false); version++) {
            client.step("to where it is", reassign(topic, 0, NODE), version);
            client.step("to an unknown broker", reassign(topic, 0, 9999), version);
            client.step("to the same twice", reassign(topic, 0, NODE, NODE), version);
            client.step("to none", reassign(topic, 0), version);
            client.step("to a negative one", reassign(topic, 0, -1), version);
            client.step("cancelled where none runs", reassign(topic, 0, (int[]) null), version);
            client.step("unknown topic", reassign(client.name("none"), 0, NODE), version);
            client.step("unknown partition", reassign(topic, 9, NODE), version);
        }
        client.step("no topics", new AlterPartitionReassignmentsRequestData().setTimeoutMs(1000));
    }

    @Scenario("reassignments listed where none runs")
    void listReassignments(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("all", new ListPartitionReassignmentsRequestData().setTopics(null));
        client.step("none", new ListPartitionReassignmentsRequestData());
        for (String n : new String[] {topic, client.name("none")}) {
            client.step("of " + n, new ListPartitionReassignmentsRequestData().setTopics(List
                    .of(new ListPartitionReassignmentsTopics().setName(n).setPartitionIndexes(ints(0, 5)))));
        }
    }
}

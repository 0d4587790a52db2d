package io.tidemark.testing.conformance.admin;

import static io.tidemark.testing.conformance.scenario.ScenarioClient.NODE;
import static io.tidemark.testing.conformance.scenario.TopicRequests.ints;
import static io.tidemark.testing.conformance.scenario.TopicRequests.metadata;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.ArrayList;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of CreatePartitions. */
final class CreatePartitionsScenarios {
    private static CreatePartitionsRequestData more(String topic, int count, int[]... assignments) {
        var request = new CreatePartitionsRequestData().setTimeoutMs(5000);
        var p = new CreatePartitionsTopic().setName(topic).setCount(count).setAssignments(null);
        if (assignments.length > 0) {
            p.setAssignments(new ArrayList<>());
            for (int[] replicas : assignments)
                p.assignments().add(new CreatePartitionsAssignment().setBrokerIds(ints(replicas)));
        }
        request.topics().add(p);
        return request;
    }

    @Scenario("more, every version")
    void grow(ScenarioClient client) {
        String topic = client.topic("a", 1);
        int v0 = ApiKeys.CREATE_PARTITIONS.oldestVersion();
        for (int version = v0; version <= ApiKeys.CREATE_PARTITIONS.latestVersion(false); version++)
            client.step("grow", more(topic, 2 + version), version);
        client.awaitLeaders(topic, 2 + ApiKeys.CREATE_PARTITIONS.latestVersion(false));
        client.step("metadata", metadata(topic), 12);
    }

    @Scenario("the same count, fewer, none, negative, far too many")
    void counts(ScenarioClient client) {
        String topic = client.topic("a", 3);
        for (int n : new int[] {3, 2, 0, -1}) client.step("to " + n, more(topic, n), 3);
        client.step("to 2000, validated", more(topic, 2000).setValidateOnly(true), 3);
    }

    @Scenario("unknown topic, invalid name, one topic twice")
    void unknown(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("unknown", more(client.name("none"), 5), 3);
        client.step("invalid", more("a/b", 5), 3);
        var twice = more(topic, 2);
        twice.topics().add(new CreatePartitionsTopic().setName(topic).setCount(3).setAssignments(null));
        client.step("twice", twice, 3);
        var two = more(topic, 2);
        two.topics().add(
                new CreatePartitionsTopic().setName(client.name("none")).setCount(3).setAssignments(null));
        client.step("known and unknown", two, 3);
    }

    @Scenario("with an assignment, valid and invalid")
    void assignments(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("right", more(topic, 2, new int[] {NODE}), 3);
        client.step("too few", more(topic, 4, new int[] {NODE}), 3);
        client.step("too many", more(topic, 3, new int[] {NODE}, new int[] {NODE}), 3);
        client.step("unknown broker", more(topic, 3, new int[] {9999}), 3);
        client.step("no broker", more(topic, 3, new int[] {}), 3);
        client.step("another factor", more(topic, 3, new int[] {NODE, 9999}), 3);
        client.step("twice the same broker", more(topic, 3, new int[] {NODE, NODE}), 3);
    }

    @Scenario("validate only changes nothing")
    void validateOnly(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("validate", more(topic, 3).setValidateOnly(true), 3);
        client.step("validate an invalid count", more(topic, 1).setValidateOnly(true), 3);
        client.step("metadata", metadata(topic), 12);
    }
}

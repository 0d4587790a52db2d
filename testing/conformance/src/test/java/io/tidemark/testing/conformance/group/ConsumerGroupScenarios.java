package io.tidemark.testing.conformance.group;

import static io.tidemark.testing.conformance.scenario.GroupRequests.commit;
import static io.tidemark.testing.conformance.scenario.GroupRequests.join;
import static io.tidemark.testing.conformance.scenario.GroupRequests.stable;
import static io.tidemark.testing.conformance.scenario.TopicRequests.ints;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;

/** Scenarios of the consumer group protocol (KIP-848). */
final class ConsumerGroupScenarios {
    static ConsumerGroupHeartbeatRequestData memberHeartbeat(String group, String member, int epoch,
            String... topics) {
        return new ConsumerGroupHeartbeatRequestData().setGroupId(group).setMemberId(member)
                .setMemberEpoch(epoch).setRebalanceTimeoutMs(epoch == 0 ? 60000 : -1)
                .setSubscribedTopicNames(topics.length == 0 ? null : List.of(topics))
                .setTopicPartitions(epoch == 0 ? List.of() : null);
    }

    private static ConsumerGroupDescribeRequestData describe(String... groups) {
        return new ConsumerGroupDescribeRequestData().setGroupIds(List.of(groups));
    }

    @Scenario("one member: joins, gets its partitions, stays, leaves")
    void one(ScenarioClient client) {
        String topic = client.topic("a", 3);
        String group = client.group("g");
        String member = Uuid.randomUuid().toString();
        var response = client.send(memberHeartbeat(group, member, 0, topic), 1)
                .as(ConsumerGroupHeartbeatResponseData.class);
        client.note("joined", "error " + response.errorCode() + ", epoch above 0 "
                + (response.memberEpoch() > 0) + ", interval " + response.heartbeatIntervalMs());
        Set<Integer> assigned = new TreeSet<>();
        int[] epoch = {response.memberEpoch()};
        if (response.assignment() != null)
            response.assignment().topicPartitions().forEach(p -> assigned.addAll(p.partitions()));
        client.await("partitions", () -> {
            if (assigned.size() == 3)
                return true;
            var next = client.send(memberHeartbeat(group, member, epoch[0]), 1)
                    .as(ConsumerGroupHeartbeatResponseData.class);
            if (next.errorCode() != 0)
                throw new IllegalStateException("error " + next.errorCode());
            epoch[0] = next.memberEpoch();
            if (next.assignment() != null)
                next.assignment().topicPartitions().forEach(p -> assigned.addAll(p.partitions()));
            client.pause(100);
            return assigned.size() == 3;
        });
        client.note("partitions", assigned);
        var owned = memberHeartbeat(group, member, epoch[0]).setTopicPartitions(
                List.of(new TopicPartitions().setTopicId(client.id(topic)).setPartitions(ints(0, 1, 2))));
        client.step("all owned", owned, 1);
        client.step("describe", describe(group), 0);
        client.step("describe, version 1", describe(group), 1);
        client.step("wrong epoch", memberHeartbeat(group, member, epoch[0] + 50), 1);
        client.step("as a classic group", new DescribeGroupsRequestData().setGroups(List.of(group)), 5);
        client.step("a classic member joins", join(group, "", "range"), 9);
        client.step("offset commit by the member",
                commit(client, 9, group, epoch[0], member, topic, 0, 5, "x"), 9);
        client.step("offset commit with a wrong epoch",
                commit(client, 9, group, epoch[0] + 9, member, topic, 0, 5, "x"), 9);
        client.step("offset commit without a member", commit(client, 9, group, -1, "", topic, 0, 5, "x"), 9);
        client.step("delete while in use", new DeleteGroupsRequestData().setGroupsNames(List.of(group)));
        client.step("leaves", memberHeartbeat(group, member, -1), 1);
        client.step("after leaving", memberHeartbeat(group, member, epoch[0]), 1);
        client.step("describe the empty group", describe(group), 1);
    }

    @Scenario("requests that are not valid")
    void invalid(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String group = client.group("g");
        String member = Uuid.randomUuid().toString();
        client.step("empty group", memberHeartbeat("", member, 0, topic), 1);
        client.step("no member id, version 1", memberHeartbeat(group, "", 0, topic), 1);
        client.step("no subscription", memberHeartbeat(group, member, 0), 1);
        client.step("no rebalance timeout",
                memberHeartbeat(group, member, 0, topic).setRebalanceTimeoutMs(-1), 1);
        client.step("no partitions list", memberHeartbeat(group, member, 0, topic).setTopicPartitions(null),
                1);
        client.step("unknown assignor",
                memberHeartbeat(group, member, 0, topic).setServerAssignor("nonsense"), 1);
        client.step("empty assignor", memberHeartbeat(group, member, 0, topic).setServerAssignor(""), 1);
        client.step("empty instance id", memberHeartbeat(group, member, 0, topic).setInstanceId(""), 1);
        client.step("empty rack", memberHeartbeat(group, member, 0, topic).setRackId(""), 1);
        client.step("epoch -5", memberHeartbeat(group, member, -5), 1);
        client.step("unknown member", memberHeartbeat(group, "test-none", 5), 1);
        client.step("leaving, unknown group", memberHeartbeat(group, "test-none", -1), 1);
        client.step("static leave without instance", memberHeartbeat(group, "test-none", -2), 1);
        client.step("broken regular expression",
                memberHeartbeat(group, member, 0).setSubscribedTopicRegex("["), 1);
        client.step("epoch 0 with partitions owned",
                memberHeartbeat(group, member, 0, topic).setTopicPartitions(
                        List.of(new TopicPartitions().setTopicId(client.id(topic)).setPartitions(ints(0)))),
                1);
    }

    @Scenario("version 0: the server may give the member id")
    void versionZero(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String group = client.group("g");
        var response = client.send(memberHeartbeat(group, "", 0, topic), 0)
                .as(ConsumerGroupHeartbeatResponseData.class);
        client.note("error", response.errorCode());
        client.note("has an id", response.memberId() != null && !response.memberId().isEmpty());
        client.step("leaves", memberHeartbeat(group, response.memberId(), -1), 0);
    }

    @Scenario("described: unknown groups, classic groups, an empty id, none")
    void describeErrors(ScenarioClient client) {
        String group = client.group("classic");
        stable(client, group);
        for (int version = 0; version <= 1; version++) {
            client.step("unknown", describe(client.group("none")), version);
            client.step("classic", describe(group), version);
            client.step("empty id", describe(""), version);
            client.step("none", describe(), version);
        }
        client.step("a new member for a classic group in use",
                memberHeartbeat(group, Uuid.randomUuid().toString(), 0, client.topic("a", 1)), 1);
    }
}

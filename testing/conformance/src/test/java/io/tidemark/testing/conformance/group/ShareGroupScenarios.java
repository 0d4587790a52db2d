package io.tidemark.testing.conformance.group;

import static io.tidemark.testing.conformance.scenario.GroupRequests.stable;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;

/** Scenarios of invalid requests to share groups and streams groups. */
final class ShareGroupScenarios {
    private static ShareGroupHeartbeatRequestData memberHeartbeat(String group, String member, int epoch,
            String... topics) {
        return new ShareGroupHeartbeatRequestData().setGroupId(group).setMemberId(member)
                .setMemberEpoch(epoch)
                .setSubscribedTopicNames(topics.length == 0 ? null : List.of(topics));
    }

    @Scenario("heartbeats that are not valid, and descriptions of what does not exist")
    void invalid(ScenarioClient client) {
        String group = client.group("g");
        String c = client.group("classic");
        stable(client, c);
        String member = Uuid.randomUuid().toString();
        client.step("empty group", memberHeartbeat("", member, 0, client.name("a")));
        client.step("no member id", memberHeartbeat(group, "", 0, client.name("a")));
        client.step("no subscription", memberHeartbeat(group, member, 0));
        client.step("unknown member", memberHeartbeat(group, "test-none", 4));
        client.step("leaving an unknown group", memberHeartbeat(group, "test-none", -1));
        client.step("a classic group in use", memberHeartbeat(c, member, 0, client.name("a")));
        client.step("described, unknown",
                new ShareGroupDescribeRequestData().setGroupIds(List.of(client.group("none"))));
        client.step("described, classic", new ShareGroupDescribeRequestData().setGroupIds(List.of(c)));
    }

    @Scenario("offsets of share groups that do not exist")
    void offsets(ScenarioClient client) {
        client.group("g");
        client.step("described",
                new DescribeShareGroupOffsetsRequestData()
                        .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                                .setGroupId(client.group("none")).setTopics(null))),
                0);
        client.step("deleted", new DeleteShareGroupOffsetsRequestData().setGroupId(client.group("none")), 0);
    }

    @Scenario("streams groups: heartbeats that are not valid, and descriptions of what does not exist")
    void streams(ScenarioClient client) {
        String group = client.group("g");
        client.step("empty group",
                new StreamsGroupHeartbeatRequestData().setGroupId("").setMemberId("test-m").setMemberEpoch(0),
                0);
        client.step("no topology", new StreamsGroupHeartbeatRequestData().setGroupId(group)
                .setMemberId("test-m").setMemberEpoch(0), 0);
        client.step("unknown member", new StreamsGroupHeartbeatRequestData().setGroupId(group)
                .setMemberId("test-m").setMemberEpoch(5), 0);
        client.step("described", new StreamsGroupDescribeRequestData().setGroupIds(List.of(group)), 0);
    }
}

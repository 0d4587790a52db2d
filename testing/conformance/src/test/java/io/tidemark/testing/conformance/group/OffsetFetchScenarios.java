package io.tidemark.testing.conformance.group;

import static io.tidemark.testing.conformance.scenario.GroupRequests.commit;
import static io.tidemark.testing.conformance.scenario.GroupRequests.fetchOffsets;
import static io.tidemark.testing.conformance.scenario.GroupRequests.stable;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of OffsetFetch. */
final class OffsetFetchScenarios {
    private static String committed(ScenarioClient client, String topic, String group) {
        client.send(commit(client, 8, group, -1, "", topic, 0, 11, "m0"), 8);
        client.send(commit(client, 8, group, -1, "", topic, 1, 12, null), 8);
        return group;
    }

    @Scenario("committed and not committed ones, every version")
    void everyVersion(ScenarioClient client) {
        String topic = client.topic("a", 3);
        String group = committed(client, topic, client.group("g"));
        client.each("fetch", ApiKeys.OFFSET_FETCH,
                version -> fetchOffsets(client, version, group, topic, 0, 1, 2));
    }

    @Scenario("everything a group has committed")
    void all(ScenarioClient client) {
        String topic = client.topic("a", 3);
        String group = committed(client, topic, client.group("g"));
        client.each("all", ApiKeys.OFFSET_FETCH, 2, version -> fetchOffsets(client, version, group, null));
    }

    @Scenario("an unknown group, topic, partition; an empty group id")
    void unknown(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String group = client.group("g");
        for (int version = 1; version <= 9; version++) {
            client.step("group", fetchOffsets(client, version, group, topic, 0), version);
            client.step("topic", fetchOffsets(client, version, group, client.name("none"), 0), version);
            client.step("partition", fetchOffsets(client, version, group, topic, 9, -1), version);
            client.step("empty group", fetchOffsets(client, version, "", topic, 0), version);
            if (version >= 2)
                client.step("all of an unknown group", fetchOffsets(client, version, group, null), version);
        }
        var request = fetchOffsets(client, 10, group, topic, 0);
        request.groups().getFirst().topics().getFirst().setTopicId(new Uuid(8, 9));
        client.step("unknown id", request, 10);
    }

    @Scenario("several groups at once, one of them twice, none")
    void groups(ScenarioClient client) {
        String topic = client.topic("a", 2);
        String group = committed(client, topic, client.group("g"));
        String h = committed(client, topic, client.group("h"));
        for (int version : new int[] {8, 9, 10}) {
            var request = fetchOffsets(client, version, group, topic, 0);
            request.setGroups(List.of(request.groups().getFirst(),
                    fetchOffsets(client, version, h, null).groups().getFirst()));
            client.step("two", request, version);
            client.step("none", new OffsetFetchRequestData().setGroups(List.of()), version);
        }
    }

    @Scenario("member id and epoch of a classic group's members, and wrong ones")
    void memberEpoch(ScenarioClient client) {
        String topic = client.topic("a", 2);
        String group = committed(client, topic, client.group("g"));
        var request = fetchOffsets(client, 9, group, topic, 0);
        request.groups().getFirst().setMemberId("test-none").setMemberEpoch(3);
        client.step("unknown member", request, 9);
        var member = stable(client, client.group("h"));
        var s = fetchOffsets(client, 9, client.name("h"), topic, 0);
        s.groups().getFirst().setMemberId(member.memberId()).setMemberEpoch(99);
        client.step("member of a classic group, wrong epoch", s, 9);
    }

    @Scenario("stable offsets asked for, no topics, no partitions")
    void stableAndEmpty(ScenarioClient client) {
        String topic = client.topic("a", 2);
        String group = committed(client, topic, client.group("g"));
        for (int version : new int[] {7, 8, 10})
            client.step("stable", fetchOffsets(client, version, group, topic, 0).setRequireStable(true),
                    version);
        client.step("no partitions", fetchOffsets(client, 8, group, topic), 8);
        client.step("no topics", new OffsetFetchRequestData()
                .setGroups(List.of(new OffsetFetchRequestGroup().setGroupId(group).setTopics(List.of()))), 8);
    }
}

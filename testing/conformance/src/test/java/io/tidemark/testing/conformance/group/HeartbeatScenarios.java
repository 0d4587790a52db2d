package io.tidemark.testing.conformance.group;

import static io.tidemark.testing.conformance.scenario.GroupRequests.heartbeat;
import static io.tidemark.testing.conformance.scenario.GroupRequests.join;
import static io.tidemark.testing.conformance.scenario.GroupRequests.joined;
import static io.tidemark.testing.conformance.scenario.GroupRequests.leave;
import static io.tidemark.testing.conformance.scenario.GroupRequests.stable;
import static io.tidemark.testing.conformance.scenario.GroupRequests.sync;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of Heartbeat. */
final class HeartbeatScenarios {
    @Scenario("in a stable group, every version")
    void everyVersion(ScenarioClient client) {
        String group = client.group("g");
        var member = stable(client, group);
        client.each("heartbeat", ApiKeys.HEARTBEAT,
                version -> heartbeat(group, member.generationId(), member.memberId()));
    }

    @Scenario("wrong generation, unknown member, unknown group, empty names")
    void invalid(ScenarioClient client) {
        String group = client.group("g");
        String none = client.group("none");
        var member = stable(client, group);
        for (int version = 0; version <= ApiKeys.HEARTBEAT.latestVersion(false); version++) {
            client.step("generation 5", heartbeat(group, 5, member.memberId()), version);
            client.step("generation -1", heartbeat(group, -1, member.memberId()), version);
            client.step("unknown member", heartbeat(group, member.generationId(), "test-none"), version);
            client.step("unknown group", heartbeat(none, 1, "test-none"), version);
            client.step("empty group", heartbeat("", 1, "test-none"), version);
            client.step("empty member", heartbeat(group, member.generationId(), ""), version);
        }
    }

    @Scenario("before the SyncGroup, and after leaving")
    void states(ScenarioClient client) {
        String group = client.group("g");
        var member = joined(client, group);
        client.step("before the sync", heartbeat(group, member.generationId(), member.memberId()), 4);
        client.step("leaves", leave(5, group, member.memberId()), 5);
        client.step("after leaving", heartbeat(group, member.generationId(), member.memberId()), 4);
    }

    @Scenario(value = "heartbeats extend a session, and a member without them expires", background = true)
    void expiry(ScenarioClient client) {
        String group = client.group("g");
        var first = client.send(join(group, "", "range").setSessionTimeoutMs(6000), 9)
                .as(JoinGroupResponseData.class);
        var member = client.send(join(group, first.memberId(), "range").setSessionTimeoutMs(6000), 9)
                .as(JoinGroupResponseData.class);
        client.send(sync(group, member.generationId(), member.memberId(), member.memberId()), 5);
        client.pause(3000);
        client.step("after three seconds", heartbeat(group, member.generationId(), member.memberId()), 4);
        client.pause(4500);
        client.step("four and a half more", heartbeat(group, member.generationId(), member.memberId()), 4);
        client.pause(3500);
        client.step("three and a half more", heartbeat(group, member.generationId(), member.memberId()), 4);
        client.pause(7500);
        client.step("too long", heartbeat(group, member.generationId(), member.memberId()), 4);
        client.step("the group", new DescribeGroupsRequestData().setGroups(List.of(group)), 5);
    }
}

package io.tidemark.testing.conformance.group;

import static io.tidemark.testing.conformance.scenario.GroupRequests.joined;
import static io.tidemark.testing.conformance.scenario.GroupRequests.sync;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of SyncGroup. */
final class SyncGroupScenarios {
    @Scenario("the leader assigns, every version")
    void everyVersion(ScenarioClient client) {
        client.each("sync", ApiKeys.SYNC_GROUP, version -> {
            String group = client.group("g" + version);
            var member = joined(client, group);
            return sync(group, member.generationId(), member.memberId(), member.memberId());
        });
    }

    @Scenario("wrong generation, unknown member, unknown group, empty names")
    void invalid(ScenarioClient client) {
        for (int version : new int[] {0, 3, 5}) {
            String group = client.group("g" + version);
            var member = joined(client, group);
            client.step("generation 9", sync(group, 9, member.memberId(), member.memberId()), version);
            client.step("generation 0", sync(group, 0, member.memberId(), member.memberId()), version);
            client.step("unknown member", sync(group, member.generationId(), "test-none"), version);
            client.step("empty member", sync(group, member.generationId(), ""), version);
            client.step("unknown group", sync(client.group("none" + version), 1, "test-none"), version);
            client.step("empty group", sync("", 1, "test-none"), version);
            client.step("right", sync(group, member.generationId(), member.memberId(), member.memberId()),
                    version);
            client.step("again, without assignments", sync(group, member.generationId(), member.memberId()),
                    version);
        }
    }

    @Scenario("protocol type and name that are not the group's")
    void protocol(ScenarioClient client) {
        String group = client.group("g");
        var member = joined(client, group);
        client.step("another type", sync(group, member.generationId(), member.memberId(), member.memberId())
                .setProtocolType("connect"), 5);
        client.step("another name",
                sync(group, member.generationId(), member.memberId(), member.memberId()).setProtocolName("x"),
                5);
        client.step("null both", sync(group, member.generationId(), member.memberId(), member.memberId())
                .setProtocolType(null).setProtocolName(null), 5);
    }

    @Scenario("an assignment for an unknown member, and none for the only one")
    void foreignAssignments(ScenarioClient client) {
        String group = client.group("g");
        var member = joined(client, group);
        client.step("for another only", sync(group, member.generationId(), member.memberId(), "test-other"),
                5);
        client.step("asked again", sync(group, member.generationId(), member.memberId()), 5);
    }
}

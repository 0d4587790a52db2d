package io.tidemark.testing.conformance.group;

import static io.tidemark.testing.conformance.scenario.GroupRequests.join;
import static io.tidemark.testing.conformance.scenario.GroupRequests.leave;
import static io.tidemark.testing.conformance.scenario.GroupRequests.stable;
import static io.tidemark.testing.conformance.scenario.GroupRequests.sync;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of LeaveGroup. */
final class LeaveGroupScenarios {
    @Scenario("the only member, every version")
    void everyVersion(ScenarioClient client) {
        for (int version = 0; version <= ApiKeys.LEAVE_GROUP.latestVersion(false); version++) {
            String group = client.group("g" + version);
            var member = stable(client, group);
            client.step("leave", leave(version, group, member.memberId()), version);
            client.step("and again", leave(version, group, member.memberId()), version);
            client.step("describe", new DescribeGroupsRequestData().setGroups(List.of(group)), 5);
        }
    }

    @Scenario("unknown members and groups, empty names")
    void unknown(ScenarioClient client) {
        String group = client.group("g");
        String none = client.group("none");
        stable(client, group);
        for (int version = 0; version <= ApiKeys.LEAVE_GROUP.latestVersion(false); version++) {
            client.step("member", leave(version, group, "test-none"), version);
            client.step("empty member", leave(version, group, ""), version);
            client.step("group", leave(version, none, "test-none"), version);
            client.step("empty group", leave(version, "", "test-none"), version);
        }
    }

    @Scenario("several at once, static ones by name, one unknown")
    void several(ScenarioClient client) {
        String group = client.group("g");
        var one = client.send(join(group, "", "range").setGroupInstanceId("inst"), 9)
                .as(JoinGroupResponseData.class);
        client.send(
                sync(group, one.generationId(), one.memberId(), one.memberId()).setGroupInstanceId("inst"),
                5);
        for (int version : new int[] {3, 5}) {
            var request = new LeaveGroupRequestData().setGroupId(group).setMembers(List.of(
                    new MemberIdentity().setGroupInstanceId("inst"),
                    new MemberIdentity().setGroupInstanceId("other"),
                    new MemberIdentity().setMemberId("test-none")));
            client.step("three", request, version);
        }
        client.step("none", new LeaveGroupRequestData().setGroupId(group).setMembers(List.of()), 5);
        client.step("static with a wrong id", new LeaveGroupRequestData().setGroupId(group).setMembers(
                List.of(new MemberIdentity().setGroupInstanceId("inst").setMemberId("test-x"))), 5);
    }
}

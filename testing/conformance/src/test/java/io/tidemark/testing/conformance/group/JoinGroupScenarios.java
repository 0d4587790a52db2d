package io.tidemark.testing.conformance.group;

import static io.tidemark.testing.conformance.scenario.GroupRequests.heartbeat;
import static io.tidemark.testing.conformance.scenario.GroupRequests.join;
import static io.tidemark.testing.conformance.scenario.GroupRequests.leave;
import static io.tidemark.testing.conformance.scenario.GroupRequests.stable;
import static io.tidemark.testing.conformance.scenario.GroupRequests.sync;

import io.tidemark.testing.conformance.scenario.FrameConnection;
import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Scenarios of JoinGroup. */
final class JoinGroupScenarios {
    @Scenario("a new member, every version: from version 4 on it is first given an id")
    void everyVersion(ScenarioClient client) {
        for (int version = ApiKeys.JOIN_GROUP.oldestVersion(); version <= ApiKeys.JOIN_GROUP
                .latestVersion(false); version++) {
            String group = client.group("g" + version);
            var response = client.step("join", join(group, "", "range", "roundrobin"), version)
                    .as(JoinGroupResponseData.class);
            if (response.errorCode() != 0)
                client.step("join with the id", join(group, response.memberId(), "range", "roundrobin"),
                        version);
        }
    }

    @Scenario("a member that the group does not know")
    void unknownMember(ScenarioClient client) {
        for (int version : new int[] {0, 3, 4, 5, 9}) {
            client.step("empty group", join(client.group("e" + version), "test-member", "range"), version);
            String group = client.group("g" + version);
            stable(client, group);
            client.step("group with a member", join(group, "test-member", "range"), version);
        }
    }

    @Scenario("group ids: empty ones")
    void groupIds(ScenarioClient client) {
        client.group("g");
        for (int version : new int[] {0, 4, 9}) client.step("empty", join("", "", "range"), version);
    }

    @Scenario("session timeouts at and beyond the server's bounds")
    void sessionTimeouts(ScenarioClient client) {
        for (int version : new int[] {0, 5, 9}) {
            for (int ms : new int[] {5999, 6000, 1800000, 1800001, 0, -1, Integer.MAX_VALUE}) {
                client.step(ms + " ms",
                        join(client.group("g" + version + "t" + ms), "", "range").setSessionTimeoutMs(ms),
                        version);
            }
        }
    }

    @Scenario("protocols: none, an empty type, a type that is not the group's, none in common")
    void protocols(ScenarioClient client) {
        for (int version : new int[] {0, 4, 9}) {
            client.step("none", join(client.group("n" + version), ""), version);
            client.step("empty type", join(client.group("e" + version), "", "range").setProtocolType(""),
                    version);
            String group = client.group("g" + version);
            stable(client, group);
            client.step("another type", join(group, "", "range").setProtocolType("connect"), version);
            client.step("none in common", join(group, "", "roundrobin"), version);
            client.step("none at all", join(group, ""), version);
        }
    }

    @Scenario("the same member joins again: it stays the leader, the generation goes up")
    void rejoin(ScenarioClient client) {
        for (int version : new int[] {5, 9}) {
            String group = client.group("g" + version);
            var member = stable(client, group);
            client.step("the leader joins again", join(group, member.memberId(), "range"), version);
            client.step("with other metadata and protocols",
                    join(group, member.memberId(), "roundrobin", "range"), version);
        }
    }

    @Scenario("two members: the first sees the rebalance, joins again and leads")
    void twoMembers(ScenarioClient client) {
        String group = client.group("g");
        var first = stable(client, group);
        String second = client.send(join(group, "", "range"), 9).as(JoinGroupResponseData.class).memberId();
        FrameConnection connection = client.connect();
        int correlationId = connection.send(join(group, second, "range"), 9);
        client.await("a rebalance",
                () -> client.send(heartbeat(group, first.generationId(), first.memberId()), 4)
                        .as(HeartbeatResponseData.class).errorCode() == Errors.REBALANCE_IN_PROGRESS.code());
        client.step("heartbeat during the rebalance",
                heartbeat(group, first.generationId(), first.memberId()), 4);
        var again = client.step("the first joins again", join(group, first.memberId(), "range"), 9)
                .as(JoinGroupResponseData.class);
        client.record("the second has joined", connection.read(ApiKeys.JOIN_GROUP, 9, correlationId));
        client.step("describe before the sync", new DescribeGroupsRequestData().setGroups(List.of(group)), 5);
        int syncId = connection.send(sync(group, again.generationId(), second), 5);
        client.settle(100);
        client.step("the leader syncs",
                sync(group, again.generationId(), first.memberId(), first.memberId(), second), 5);
        client.record("the second has its assignment", connection.read(ApiKeys.SYNC_GROUP, 5, syncId));
        client.step("describe", new DescribeGroupsRequestData().setGroups(List.of(group)), 5);
        client.step("the first leaves", leave(5, group, first.memberId()), 5);
        client.step("heartbeat of the second", heartbeat(group, again.generationId(), second), 4);
    }

    @Scenario("static members: joining, being replaced under the same name, the old one fenced")
    void staticMember(ScenarioClient client) {
        String group = client.group("g");
        for (int version : new int[] {5, 9}) {
            String instance = "inst" + version;
            var one = client
                    .step("joins", join(group + version, "", "range").setGroupInstanceId(instance), version)
                    .as(JoinGroupResponseData.class);
            client.step("sync", sync(group + version, one.generationId(), one.memberId(), one.memberId())
                    .setGroupInstanceId(instance), 5);
            var two = client.step("joins again",
                    join(group + version, "", "range").setGroupInstanceId(instance), version)
                    .as(JoinGroupResponseData.class);
            client.step("the old one's heartbeat",
                    heartbeat(group + version, one.generationId(), one.memberId())
                            .setGroupInstanceId(instance),
                    4);
            client.step("the new one's heartbeat",
                    heartbeat(group + version, two.generationId(), two.memberId())
                            .setGroupInstanceId(instance),
                    4);
            client.step("the old one joins",
                    join(group + version, one.memberId(), "range").setGroupInstanceId(instance), version);
            client.step("an unknown name with the id",
                    join(group + version, two.memberId(), "range").setGroupInstanceId("other"), version);
        }
    }

    @Scenario("a reason, and rebalance timeouts that are strange")
    void reasons(ScenarioClient client) {
        String group = client.group("g");
        var response = client.step("with a reason", join(group, "", "range").setReason("because"), 9)
                .as(JoinGroupResponseData.class);
        client.step("on with it", join(group, response.memberId(), "range").setReason("x".repeat(300)), 9);
        client.step("rebalance timeout -1", join(client.group("h"), "", "range").setRebalanceTimeoutMs(-1),
                2);
        client.step("rebalance timeout 0", join(client.group("i"), "", "range").setRebalanceTimeoutMs(0), 2);
    }
}

package io.tidemark.testing.conformance.group;

import static io.tidemark.testing.conformance.scenario.GroupRequests.commit;
import static io.tidemark.testing.conformance.scenario.GroupRequests.joined;
import static io.tidemark.testing.conformance.scenario.GroupRequests.leave;
import static io.tidemark.testing.conformance.scenario.GroupRequests.stable;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of DescribeGroups. */
final class DescribeGroupsScenarios {
    @Scenario("a stable group, every version")
    void stableGroup(ScenarioClient client) {
        String group = client.group("g");
        stable(client, group);
        client.each("describe", ApiKeys.DESCRIBE_GROUPS,
                version -> new DescribeGroupsRequestData().setGroups(List.of(group)));
        client.each("operations", ApiKeys.DESCRIBE_GROUPS, 3, version -> new DescribeGroupsRequestData()
                .setGroups(List.of(group)).setIncludeAuthorizedOperations(true));
    }

    @Scenario("every state a group can be in")
    void states(ScenarioClient client) {
        String unknown = client.group("unknown");
        String empty = client.group("empty");
        String committed = client.group("committed");
        String topic = client.topic("a", 1);
        for (int version : new int[] {0, 5, 6})
            client.step("unknown", new DescribeGroupsRequestData().setGroups(List.of(unknown)), version);
        var member = stable(client, empty);
        client.send(leave(5, empty, member.memberId()), 5);
        for (int version : new int[] {0, 5, 6})
            client.step("left", new DescribeGroupsRequestData().setGroups(List.of(empty)), version);
        client.send(commit(client, 8, committed, -1, "", topic, 0, 11, "m0"), 8);
        for (int version : new int[] {0, 5, 6})
            client.step("offsets only", new DescribeGroupsRequestData().setGroups(List.of(committed)),
                    version);
        String waiting = client.group("waiting");
        joined(client, waiting);
        for (int version : new int[] {0, 5, 6})
            client.step("waiting for the leader's sync",
                    new DescribeGroupsRequestData().setGroups(List.of(waiting)), version);
    }

    @Scenario("several, one of them twice, an empty id, none")
    void several(ScenarioClient client) {
        String group = client.group("g");
        stable(client, group);
        client.send(new DeleteGroupsRequestData().setGroupsNames(List.of("")));
        for (int version : new int[] {0, 5, 6}) {
            client.step("with an unknown one",
                    new DescribeGroupsRequestData().setGroups(List.of(group, client.group("none"))), version);
            client.step("empty id", new DescribeGroupsRequestData().setGroups(List.of("")), version);
            client.step("none", new DescribeGroupsRequestData(), version);
        }
        client.step("twice", new DescribeGroupsRequestData().setGroups(List.of(group, group)), 5);
    }
}

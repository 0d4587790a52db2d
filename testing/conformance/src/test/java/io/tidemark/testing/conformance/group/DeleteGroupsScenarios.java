package io.tidemark.testing.conformance.group;

import static io.tidemark.testing.conformance.scenario.GroupRequests.commit;
import static io.tidemark.testing.conformance.scenario.GroupRequests.fetchOffsets;
import static io.tidemark.testing.conformance.scenario.GroupRequests.stable;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of DeleteGroups. */
final class DeleteGroupsScenarios {
    private static DeleteGroupsRequestData of(String... g) {
        return new DeleteGroupsRequestData().setGroupsNames(List.of(g));
    }

    @Scenario("an empty group, then again; every version")
    void empty(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int version = 0; version <= ApiKeys.DELETE_GROUPS.latestVersion(false); version++) {
            String group = client.group("g" + version);
            client.send(commit(client, 8, group, -1, "", topic, 0, 11, "m0"), 8);
            client.step("delete", of(group), version);
            client.step("again", of(group), version);
            client.step("offsets", fetchOffsets(client, 8, group, topic, 0), 8);
        }
    }

    @Scenario("a group in use, an unknown one, an empty id, one twice, none")
    void refused(ScenarioClient client) {
        String group = client.group("g");
        String none = client.group("none");
        stable(client, group);
        client.send(of(""));
        for (int version = 0; version <= ApiKeys.DELETE_GROUPS.latestVersion(false); version++) {
            client.step("in use", of(group), version);
            client.step("unknown", of(none), version);
            client.step("empty id", of(""), version);
            client.step("in use and unknown", of(group, none), version);
            client.step("none", of(), version);
        }
        client.step("twice", of(none, none));
    }
}

package io.tidemark.testing.conformance.group;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of FindCoordinator. */
final class FindCoordinatorScenarios {
    static FindCoordinatorRequestData find(int version, int type, String... keys) {
        var request = new FindCoordinatorRequestData();
        if (version >= 1)
            request.setKeyType((byte) type);
        return version < 4 ? request.setKey(keys[0]) : request.setCoordinatorKeys(List.of(keys));
    }

    @Scenario("of a group, every version")
    void group(ScenarioClient client) {
        String group = client.group("g");
        client.each("find", ApiKeys.FIND_COORDINATOR, version -> find(version, 0, group));
    }

    @Scenario("of a transactional id, every version that can ask")
    void transaction(ScenarioClient client) {
        String id = client.transactional("t");
        client.each("find", ApiKeys.FIND_COORDINATOR, 1, version -> find(version, 1, id));
    }

    @Scenario("several at once, one of them twice, an empty key, none")
    void several(ScenarioClient client) {
        client.group("g");
        client.step("three", find(6, 0, client.name("a"), client.name("b"), client.name("c")), 6);
        client.step("twice", find(6, 0, client.name("a"), client.name("a")), 6);
        client.step("empty among others", find(6, 0, "", client.name("a")), 6);
        client.step("none", new FindCoordinatorRequestData().setCoordinatorKeys(List.of()), 6);
        for (int version : new int[] {0, 2, 3}) client.step("empty", find(version, 0, ""), version);
        client.step("empty transactional id", find(6, 1, ""), 6);
    }

    @Scenario("key types that do not exist, and share groups' keys")
    void keyTypes(ScenarioClient client) {
        for (int type : new int[] {2, 3, 99, -1}) {
            for (int version : new int[] {1, 3, 4, 6})
                client.step("type " + type, find(version, type, "x"), version);
        }
    }
}

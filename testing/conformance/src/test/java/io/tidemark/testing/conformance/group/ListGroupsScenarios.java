package io.tidemark.testing.conformance.group;

import static io.tidemark.testing.conformance.scenario.GroupRequests.commit;
import static io.tidemark.testing.conformance.scenario.GroupRequests.joined;
import static io.tidemark.testing.conformance.scenario.GroupRequests.leave;
import static io.tidemark.testing.conformance.scenario.GroupRequests.stable;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of ListGroups. */
final class ListGroupsScenarios {
    private static void noteOwnGroups(ScenarioClient client, String label, ListGroupsRequestData request,
            int version) {
        var got = client.send(request, version).as(ListGroupsResponseData.class);
        Set<String> listed = new TreeSet<>();
        for (var g : got.groups()) {
            if (g.groupId().startsWith(client.name("")))
                listed.add(g.groupId().substring(client.name("").length()) + ": " + g.protocolType() + " "
                        + g.groupState() + " " + g.groupType());
        }
        client.note(label + " v" + version, "error " + got.errorCode() + " " + listed);
    }

    private static void createGroups(ScenarioClient client) {
        stable(client, client.group("stable"));
        joined(client, client.group("waiting"));
        String topic = client.topic("a", 1);
        client.send(commit(client, 8, client.group("simple"), -1, "", topic, 0, 11, "m0"), 8);
        var member = stable(client, client.group("left"));
        client.send(leave(5, client.name("left"), member.memberId()), 5);
    }

    @Scenario("groups in all states, every version")
    void everyVersion(ScenarioClient client) {
        createGroups(client);
        for (int version = 0; version <= ApiKeys.LIST_GROUPS.latestVersion(false); version++)
            noteOwnGroups(client, "all", new ListGroupsRequestData(), version);
    }

    @Scenario("by state: one, several, in another case, unknown")
    void states(ScenarioClient client) {
        createGroups(client);
        for (int version : new int[] {4, 5}) {
            for (String s : new String[] {"Stable", "Empty", "CompletingRebalance", "stable", "Dead",
                "Nonsense", ""}) {
                noteOwnGroups(client, "'" + s + "'", new ListGroupsRequestData().setStatesFilter(List.of(s)),
                        version);
            }
            noteOwnGroups(client, "two",
                    new ListGroupsRequestData().setStatesFilter(List.of("Stable", "Empty")), version);
        }
    }

    @Scenario("by type: classic, consumer, in another case, unknown")
    void types(ScenarioClient client) {
        createGroups(client);
        for (String s : new String[] {"classic", "consumer", "Classic", "share", "nonsense"}) {
            noteOwnGroups(client, s, new ListGroupsRequestData().setTypesFilter(List.of(s)), 5);
        }
        noteOwnGroups(client, "with a state", new ListGroupsRequestData().setTypesFilter(List.of("classic"))
                .setStatesFilter(List.of("Empty")), 5);
    }
}

package io.tidemark.broker.registry.api;

import static io.tidemark.broker.registry.api.SimulatedRegistry.avro;
import static io.tidemark.broker.registry.api.SimulatedRegistry.body;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryAccessTest {

    /** What a caller without rights gets from the routes that do not refuse it. */
    private static final Map<String, String> OPEN = Map.of("GET /", "{}", "GET /subjects", "[]",
            "GET /schemas", "[]",
            "GET /contexts", "['.']", "GET /schemas/types", "['JSON','PROTOBUF','AVRO']",
            "GET /associations/resources/{namespace}/{name}", "[]");

    private final SimulatedRegistry registry = new SimulatedRegistry();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noRouteShowsOrChangesAnythingWithoutRights(boolean hasLeader) {
        registry.register("pay-value", avro("salary"));
        registry.register(":.hr:pay-value", avro("salary"));
        String guid = registry.field("guid");
        registry.call("GET /subjects");
        List<String> before = registry.topic.records();
        registry.topic.isReachable = hasLeader;
        grant();

        for (RegistryRoute route : RegistryApplication.ROUTES)
            for (String prefix : List.of(" /", " /contexts/.hr/")) {
                if (route.pattern().isEmpty() && prefix.contains("hr"))
                    continue;
                registry.audit.clear();
                String line = route.toString().replace(" /", prefix).replace("{subject}", "pay-value")
                        .replace("{guid}", guid).replaceAll("\\{\\w+}", "1");
                assertThat(registry.call(line,
                        body(avro("salary"), "'mode':'READONLY'", "'compatibility':'NONE'")))
                        .as(line).isEqualTo(OPEN.getOrDefault(route.toString(), "40301"));
                assertThat(registry.audit).as(line).hasSize(OPEN.containsKey(route.toString()) ? 0 : 1);
            }
        assertThat(registry.topic.records()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"GET /subjects/orders-key/versions, Describe topic orders",
        "POST /subjects/orders-value/versions, Write topic orders",
        "POST /subjects/:.lab:orders-value/versions, Write topic orders",
        "POST /subjects/com.shop.Order/versions, Write topic com.shop.Order",
        "DELETE /subjects/orders-value, Delete topic orders",
        "DELETE /subjects/orders-value/versions/1, Delete topic orders",
        "PUT /config/orders-value, AlterConfigs topic orders",
        "DELETE /mode/orders-value, AlterConfigs topic orders",
        "PUT /mode/:.lab:, AlterConfigs the cluster", "DELETE /config, AlterConfigs the cluster"})
    void aRefusalNamesTheMissingRight(String line, String right) {
        grant();

        registry.call(line);

        assertThat(registry.field("message")).isEqualTo("User:app may not " + right + ".");
    }

    @Test
    void rightsOnOneTopicLeadToNoOtherSubject() {
        registry.register("hidden-value", avro("salary"));
        registry.register("hidden-key", "'int'");
        registry.call("PUT /mode/hidden-key", "{'mode':'READONLY'}");
        grant("Describe topic own", "Write topic own", "AlterConfigs topic own");

        assertThat(registry.register("own-value", "['null','R']",
                "'references':[{'name':'R','subject':'hidden-value','version':1}]")).isEqualTo("40301");
        assertThat(registry.register("own-key", "'int'")).isEqualTo("2 v1");
        assertThat(registry.call("GET /schemas/ids/2") + registry.call("GET /schemas/ids/2/versions"))
                .contains("own-key").doesNotContain("hidden");
        registry.call("PUT /mode/own", "{'mode':'IMPORT'}");
        assertThat(registry.register("own", "'long'", "'id':2147483647")).isEqualTo("40301");
        registry.call("PUT /config/own-value", "{'alias':'hidden-value'}");
        assertThat(registry.call("GET /subjects/own-value/versions/1")).isEqualTo("40301");
        assertThat(registry.call("GET /subjects?configured=true")).isEqualTo("['own-value','own']");
    }

    @Test
    void changesAreAuditedAndRepetitionsAreNot() {
        registry.register("s", "'int'");
        registry.register("s", "'int'");
        registry.call("PUT /config/s", "{'compatibility':'NONE'}");
        registry.call("DELETE /subjects/s");
        registry.call("DELETE /subjects/s?permanent=true");

        assertThat(registry.audit).containsExactly("POST /subjects/s/versions: {'version':1,'id':1}",
                "PUT /config/s: {'compatibility':'NONE'}", "DELETE /subjects/s: [1]",
                "DELETE /subjects/s permanently: [1]");
    }

    @Test
    void anAuditEventHasItsSubjectItsOutcomeAndTheReplacedSetting() {
        registry.call("PUT /config/s", "{'compatibility':'NONE'}");
        registry.call("PUT /config/s", "{'compatibility':'FULL'}");
        registry.call("DELETE /subjects/missing");

        assertThat(registry.events)
                .map(each -> each.resource() + " " + each.outcome() + " " + each.oldValues()
                        + each.newValues())
                .containsExactly("subject/s SUCCESS {}{compatibility=NONE}",
                        "subject/s SUCCESS {compatibility=NONE}{compatibility=FULL}",
                        "subject/missing FAILURE {}{}");
    }

    private void grant(String... rights) {
        registry.rights = right -> List.of(rights).contains(right.toString());
    }
}

package io.tidemark.testing.conformance.admin;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** Scenarios of AlterClientQuotas and DescribeClientQuotas. */
final class ClientQuotasScenarios {
    private static AlterClientQuotasRequestData set(String type, String name, String key, double value,
            boolean remove) {
        return new AlterClientQuotasRequestData().setEntries(List.of(new EntryData()
                .setEntity(List.of(new EntityData().setEntityType(type).setEntityName(name)))
                .setOps(List.of(new OpData().setKey(key).setValue(value).setRemove(remove)))));
    }

    private static DescribeClientQuotasRequestData describe(String type, int match, @Nullable String name,
            boolean strict) {
        return new DescribeClientQuotasRequestData().setStrict(strict).setComponents(
                List.of(new ComponentData().setEntityType(type).setMatchType((byte) match).setMatch(name)));
    }

    @Scenario("set, described, removed; every version")
    void roundTrip(ScenarioClient client) {
        String user = client.name("u");
        for (int version = 0; version <= ApiKeys.ALTER_CLIENT_QUOTAS.latestVersion(false); version++) {
            client.step("none yet", describe("user", 0, user, true), version);
            client.step("set", set("user", user, "producer_byte_rate", 1e9, false), version);
            client.settle(150);
            client.step("described", describe("user", 0, user, true), version);
            client.step("described, not strict", describe("user", 0, user, false), version);
            client.step("removed", set("user", user, "producer_byte_rate", 0, true), version);
            client.settle(150);
            client.step("none any more", describe("user", 0, user, true), version);
        }
    }

    @Scenario("invalid requests")
    void refused(ScenarioClient client) {
        client.step("unknown key", set("user", client.name("u"), "no.such", 1, false), 1);
        client.step("unknown type", set("planet", client.name("u"), "producer_byte_rate", 1, false), 1);
        client.step("negative", set("user", client.name("u"), "producer_byte_rate", -1, false), 1);
        client.step("zero", set("user", client.name("u"), "producer_byte_rate", 0, false), 1);
        client.step("empty name", set("user", "", "producer_byte_rate", 1e9, false).setValidateOnly(true), 1);
        client.step("bad ip", set("ip", "nonsense..", "connection_creation_rate", 5, false), 1);
        client.step("validated only",
                set("client-id", client.name("c"), "request_percentage", 200, false).setValidateOnly(true),
                1);
        client.step("not set", describe("client-id", 0, client.name("c"), true), 1);
        client.step("match type 9", describe("user", 9, client.name("u"), true), 1);
        client.step("unknown type described", describe("planet", 0, "x", true), 1);
        client.step("exact match without a name", describe("user", 0, null, true), 1);
        client.step("none", new AlterClientQuotasRequestData(), 1);
    }
}

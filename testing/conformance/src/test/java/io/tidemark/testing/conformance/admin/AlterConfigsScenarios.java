package io.tidemark.testing.conformance.admin;

import static io.tidemark.testing.conformance.scenario.TopicRequests.TOPIC;
import static io.tidemark.testing.conformance.scenario.TopicRequests.describeConfigs;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** Scenarios of AlterConfigs, which replaces all configs of a resource. */
final class AlterConfigsScenarios {
    static AlterConfigsRequestData all(int type, String name, @Nullable String... configs) {
        var resource = new AlterConfigsResource().setResourceType((byte) type).setResourceName(name);
        for (int i = 0; i < configs.length; i += 2)
            resource.configs().mustAdd(new AlterableConfig().setName(configs[i]).setValue(configs[i + 1]));
        var request = new AlterConfigsRequestData();
        request.resources().mustAdd(resource);
        return request;
    }

    @Scenario("configs that are not named revert to their defaults; every version")
    void replaces(ScenarioClient client) {
        String topic = client.topic("a", 1, "segment.ms", "777777");
        for (int version = 0; version <= ApiKeys.ALTER_CONFIGS.latestVersion(false); version++) {
            client.step("retention", all(TOPIC, topic, "retention.ms", "" + (5000 + version)), version);
            client.settle(150);
            client.step("now", describeConfigs(TOPIC, topic, "retention.ms", "segment.ms"), 4);
        }
    }

    @Scenario("invalid requests")
    void refused(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("unknown", all(TOPIC, topic, "no.such", "1"));
        client.step("bad value", all(TOPIC, topic, "retention.ms", "x"));
        client.step("null", all(TOPIC, topic, "retention.ms", null));
        client.step("no such topic", all(TOPIC, client.name("none"), "retention.ms", "1"));
        client.step("no such type", all(77, topic, "retention.ms", "1"));
        client.step("validated", all(TOPIC, topic, "retention.ms", "1").setValidateOnly(true));
        client.step("nothing named", all(TOPIC, topic).setValidateOnly(true));
    }
}

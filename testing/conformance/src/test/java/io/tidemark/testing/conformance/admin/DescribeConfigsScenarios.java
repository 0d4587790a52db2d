package io.tidemark.testing.conformance.admin;

import static io.tidemark.testing.conformance.scenario.ScenarioClient.NODE;
import static io.tidemark.testing.conformance.scenario.TopicRequests.BROKER;
import static io.tidemark.testing.conformance.scenario.TopicRequests.TOPIC;
import static io.tidemark.testing.conformance.scenario.TopicRequests.describeConfigs;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of DescribeConfigs. */
final class DescribeConfigsScenarios {
    @Scenario("all configs of a topic, every version")
    void topic(ScenarioClient client) {
        String topic = client.topic("a", 1, "cleanup.policy", "compact", "segment.bytes", "2000000");
        client.each("describe", ApiKeys.DESCRIBE_CONFIGS, version -> describeConfigs(TOPIC, topic));
    }

    @Scenario("synonyms and documentation")
    void synonyms(ScenarioClient client) {
        String topic = client.topic("a", 1, "max.message.bytes", "5000");
        client.each("synonyms", ApiKeys.DESCRIBE_CONFIGS,
                version -> describeConfigs(TOPIC, topic, "max.message.bytes", "segment.bytes", "retention.ms",
                        "compression.type").setIncludeSynonyms(true));
        client.step("documentation", describeConfigs(TOPIC, topic, "max.message.bytes", "segment.bytes")
                .setIncludeDocumentation(true), 4);
        client.step("both, all",
                describeConfigs(TOPIC, topic).setIncludeSynonyms(true).setIncludeDocumentation(true), 4);
    }

    @Scenario("some keys: known, unknown, none, one twice")
    void keys(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("one", describeConfigs(TOPIC, topic, "retention.ms"));
        client.step("known and unknown", describeConfigs(TOPIC, topic, "retention.ms", "no.such"));
        client.step("twice", describeConfigs(TOPIC, topic, "retention.ms", "retention.ms"));
        var none = describeConfigs(TOPIC, topic, "x");
        none.resources().getFirst().setConfigurationKeys(List.of());
        client.step("an empty list", none);
    }

    @Scenario("resources that do not exist")
    void unknown(ScenarioClient client) {
        client.each("topic", ApiKeys.DESCRIBE_CONFIGS,
                version -> describeConfigs(TOPIC, client.name("none")));
        client.step("invalid topic", describeConfigs(TOPIC, "a/b"));
        client.step("empty topic", describeConfigs(TOPIC, ""));
        client.step("broker 9999", describeConfigs(BROKER, "9999"));
        client.step("broker abc", describeConfigs(BROKER, "abc"));
        for (int type : new int[] {0, 1, 3, 5, 99}) client.step("type " + type, describeConfigs(type, "x"));
        client.step("none", new DescribeConfigsRequestData());
    }

    @Scenario("some configs of the broker, and of all brokers")
    void broker(ScenarioClient client) {
        String[] keys = {"num.partitions", "message.max.bytes", "auto.create.topics.enable",
            "compression.type", "group.min.session.timeout.ms", "log.cleanup.policy"};
        client.step("the broker", describeConfigs(BROKER, "" + NODE, keys));
        client.step("the broker, synonyms",
                describeConfigs(BROKER, "" + NODE, keys).setIncludeSynonyms(true));
        client.step("all brokers", describeConfigs(BROKER, "", keys));
        var response = client.send(describeConfigs(BROKER, "" + NODE)).as(DescribeConfigsResponseData.class)
                .results().getFirst();
        client.note("without keys", "error " + response.errorCode()
                + (response.configs().size() > 100 ? ", many configs" : ", few configs"));
    }

    @Scenario("several resources, one of them twice")
    void several(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String second = client.topic("b", 1);
        var request = new DescribeConfigsRequestData();
        for (String n : new String[] {topic, second, client.name("none"), topic}) {
            request.resources().add(new DescribeConfigsResource().setResourceType(TOPIC).setResourceName(n)
                    .setConfigurationKeys(List.of("retention.ms")));
        }
        client.step("four", request);
    }

    @Scenario("configs of clients' metrics and of groups")
    void otherResources(ScenarioClient client) {
        client.step("client metrics, unknown", describeConfigs(16, client.name("m")));
        client.step("group, unknown", describeConfigs(32, client.name("g")));
        client.step("client metrics, no name", describeConfigs(16, ""));
        client.step("group, no name", describeConfigs(32, ""));
    }
}

package io.tidemark.testing.conformance.admin;

import static io.tidemark.testing.conformance.scenario.TopicRequests.metadata;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of Metadata. */
final class MetadataScenarios {
    private static MetadataRequestTopic byId(Uuid id) {
        return new MetadataRequestTopic().setName(null).setTopicId(id);
    }

    private static MetadataRequestData auto(int version, String... names) {
        return metadata(names).setAllowAutoTopicCreation(version < 4);
    }

    @Scenario("an existing topic, every version")
    void existing(ScenarioClient client) {
        String topic = client.topic("a", 3);
        client.each("Metadata", ApiKeys.METADATA, version -> auto(version, topic));
    }

    @Scenario("an unknown topic, every version")
    void unknown(ScenarioClient client) {
        client.each("Metadata", ApiKeys.METADATA, version -> auto(version, client.name("none")));
    }

    @Scenario("an empty list names no topics (from version 1 on)")
    void emptyList(ScenarioClient client) {
        client.each("Metadata", ApiKeys.METADATA, 1, version -> auto(version));
    }

    @Scenario("null names all topics; version 0 uses the empty list for it")
    void allTopics(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.group("g");
        for (int version = 0; version <= ApiKeys.METADATA.latestVersion(false); version++) {
            var response = client
                    .send(new MetadataRequestData().setAllowAutoTopicCreation(true)
                            .setTopics(version == 0 ? List.of() : null), version)
                    .as(MetadataResponseData.class);
            var mine = response.topics().find(topic);
            var offsets = response.topics().find("__consumer_offsets");
            client.note("mine in v" + version, mine == null ? "absent" : "error " + mine.errorCode()
                    + " partitions " + mine.partitions().size() + " internal " + mine.isInternal());
            client.note("__consumer_offsets in v" + version,
                    offsets == null ? "absent" : "error " + offsets.errorCode() + " partitions "
                            + offsets.partitions().size() + " internal " + offsets.isInternal());
        }
    }

    @Scenario("names that no topic may have")
    void invalidNames(ScenarioClient client) {
        for (int version : new int[] {0, 4, 9, 12, 13}) {
            for (String n : new String[] {"", ".", "..", "a/b", "a b", "ü", "x".repeat(249),
                "x".repeat(250)}) {
                client.step("'" + (n.length() > 20 ? n.length() + " x" : n) + "'", auto(version, n), version);
            }
        }
    }

    @Scenario("topics by id: known, unknown, the zero id")
    void byId(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int version = 10; version <= ApiKeys.METADATA.latestVersion(false); version++) {
            client.step("known", new MetadataRequestData().setTopics(List.of(byId(client.id(topic)))),
                    version);
            client.step("unknown", new MetadataRequestData().setTopics(List.of(byId(new Uuid(5, 6)))),
                    version);
            client.step("zero", new MetadataRequestData().setTopics(List.of(byId(Uuid.ZERO_UUID))), version);
        }
    }

    @Scenario("names and ids in one request, and both for one topic")
    void nameAndId(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String second = client.topic("b", 1);
        client.step("one by each", new MetadataRequestData()
                .setTopics(List.of(byId(client.id(topic)), new MetadataRequestTopic().setName(second))), 12);
        client.step("both for one",
                new MetadataRequestData().setTopics(List.of(byId(client.id(topic)).setName(topic))), 12);
        client.step("they disagree",
                new MetadataRequestData().setTopics(List.of(byId(client.id(topic)).setName(second))), 12);
    }

    @Scenario("one topic asked for twice, and known with unknown ones")
    void several(ScenarioClient client) {
        String topic = client.topic("a", 2);
        for (int version : new int[] {1, 5, 9, 12}) {
            client.step("twice", auto(version, topic, topic), version);
            client.step("known, unknown, invalid", auto(version, topic, client.name("none"), "a/b"), version);
        }
    }

    @Scenario("auto-creation asked for where the server does not allow it")
    void autoCreation(ScenarioClient client) {
        String n = client.name("none");
        for (int version : new int[] {4, 9, 13})
            client.step("allowed", metadata(n).setAllowAutoTopicCreation(true), version);
        client.settle(200);
        client.step("and still none", metadata(n), 12);
    }

    @Scenario("authorized operations of topics and cluster")
    void authorizedOperations(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int version = 8; version <= ApiKeys.METADATA.latestVersion(false); version++) {
            client.step("topic", metadata(topic).setIncludeTopicAuthorizedOperations(true), version);
            if (version <= 10)
                client.step("cluster", metadata(topic).setIncludeClusterAuthorizedOperations(true), version);
        }
    }
}

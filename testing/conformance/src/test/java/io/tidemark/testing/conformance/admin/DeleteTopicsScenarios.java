package io.tidemark.testing.conformance.admin;

import static io.tidemark.testing.conformance.scenario.RecordRequests.listOffsets;
import static io.tidemark.testing.conformance.scenario.TopicRequests.delete;
import static io.tidemark.testing.conformance.scenario.TopicRequests.metadata;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of DeleteTopics. */
final class DeleteTopicsScenarios {
    private static DeleteTopicsRequestData states(Object... nameOrId) {
        DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTimeoutMs(5000);
        for (Object o : nameOrId) {
            var s = new DeleteTopicState();
            request.topics().add(o instanceof Uuid u ? s.setName(null).setTopicId(u) : s.setName((String) o));
        }
        return request;
    }

    @Scenario("by name, every version")
    void byName(ScenarioClient client) {
        for (int version = ApiKeys.DELETE_TOPICS.oldestVersion(); version <= ApiKeys.DELETE_TOPICS
                .latestVersion(false); version++) {
            String topic = client.topic("v" + version, 1);
            client.step("delete", delete(version, topic), version);
            client.awaitGone(topic);
            client.step("and again", delete(version, topic), version);
        }
    }

    @Scenario("by id: known, unknown, zero")
    void byId(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("known", states(client.id(topic)), 6);
        client.awaitGone(topic);
        client.step("gone", states(client.id(topic)), 6);
        client.step("unknown", states(new Uuid(5, 5)), 6);
        client.step("zero", states(Uuid.ZERO_UUID), 6);
        client.step("metadata by the id", new MetadataRequestData().setTopics(
                List.of(new MetadataRequestTopic().setName(null).setTopicId(client.id(topic)))), 12);
    }

    @Scenario("name and id together, and the same topic twice")
    void conflicts(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String second = client.topic("b", 1);
        var both = new DeleteTopicsRequestData().setTimeoutMs(5000);
        both.topics().add(new DeleteTopicState().setName(topic).setTopicId(client.id(topic)));
        client.step("name and id in one entry", both, 6);
        client.step("twice by name", states(second, second), 6);
        client.step("twice by id", states(client.id(second), client.id(second)), 6);
        client.step("by name and by id", states(second, client.id(second)), 6);
        client.step("what is left", metadata(topic, second), 12);
    }

    @Scenario("known, unknown and invalid names in one request; none at all")
    void mixed(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("mixed", states(topic, client.name("none"), "a/b", ""), 6);
        client.step("none", states(), 6);
    }

    @Scenario("a recreated topic is empty and has another id")
    void recreate(ScenarioClient client) {
        String topic = client.topic("a", 1);
        Uuid old = client.id(topic);
        client.write(topic, 0, TestBatch.of("x", "y").build());
        client.step("delete", delete(6, topic), 6);
        client.awaitGone(topic);
        client.topic("a", 1);
        client.note("another id", !old.equals(client.id(topic)));
        client.step("end", listOffsets(-1, topic, 0), 7);
        client.step("metadata by the old id", new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestTopic().setName(null).setTopicId(old))), 12);
    }
}

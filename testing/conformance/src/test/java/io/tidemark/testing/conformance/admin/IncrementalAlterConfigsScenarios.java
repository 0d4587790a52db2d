package io.tidemark.testing.conformance.admin;

import static io.tidemark.testing.conformance.scenario.RecordRequests.produce;
import static io.tidemark.testing.conformance.scenario.ScenarioClient.NODE;
import static io.tidemark.testing.conformance.scenario.TopicRequests.APPEND;
import static io.tidemark.testing.conformance.scenario.TopicRequests.BROKER;
import static io.tidemark.testing.conformance.scenario.TopicRequests.DELETE;
import static io.tidemark.testing.conformance.scenario.TopicRequests.SET;
import static io.tidemark.testing.conformance.scenario.TopicRequests.SUBTRACT;
import static io.tidemark.testing.conformance.scenario.TopicRequests.TOPIC;
import static io.tidemark.testing.conformance.scenario.TopicRequests.alter;
import static io.tidemark.testing.conformance.scenario.TopicRequests.describeConfigs;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of IncrementalAlterConfigs. */
final class IncrementalAlterConfigsScenarios {
    private static final String[] KEYS = {"retention.ms", "cleanup.policy", "max.message.bytes",
        "leader.replication.throttled.replicas"};

    private static void describe(ScenarioClient client, String topic) {
        client.settle(150);
        client.step("now", describeConfigs(TOPIC, topic, KEYS), 4);
    }

    @Scenario("set, delete; every version")
    void setAndDelete(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int version = 0; version <= ApiKeys.INCREMENTAL_ALTER_CONFIGS.latestVersion(false); version++) {
            client.step("set",
                    alter(TOPIC, topic, SET, "retention.ms", "5000", SET, "max.message.bytes", "7000"),
                    version);
            describe(client, topic);
            client.step("delete", alter(TOPIC, topic, DELETE, "retention.ms", null), version);
            describe(client, topic);
            client.step("delete what is not set", alter(TOPIC, topic, DELETE, "segment.ms", null), version);
        }
    }

    @Scenario("append to and subtract from a list")
    void lists(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("append compact", alter(TOPIC, topic, APPEND, "cleanup.policy", "compact"));
        describe(client, topic);
        client.step("append compact again", alter(TOPIC, topic, APPEND, "cleanup.policy", "compact"));
        describe(client, topic);
        client.step("subtract delete", alter(TOPIC, topic, SUBTRACT, "cleanup.policy", "delete"));
        describe(client, topic);
        client.step("subtract what does not exist",
                alter(TOPIC, topic, SUBTRACT, "cleanup.policy", "delete"));
        client.step("append two",
                alter(TOPIC, topic, APPEND, "leader.replication.throttled.replicas", "0:1,1:1"));
        describe(client, topic);
        client.step("subtract one",
                alter(TOPIC, topic, SUBTRACT, "leader.replication.throttled.replicas", "0:1"));
        describe(client, topic);
        client.step("subtract the last", alter(TOPIC, topic, SUBTRACT, "cleanup.policy", "compact"));
        describe(client, topic);
    }

    @Scenario("invalid requests: unknown names, bad values, operations that do not fit")
    void refused(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("unknown", alter(TOPIC, topic, SET, "no.such", "1"));
        client.step("delete unknown", alter(TOPIC, topic, DELETE, "no.such", null));
        client.step("not a number", alter(TOPIC, topic, SET, "retention.ms", "abc"));
        client.step("too small", alter(TOPIC, topic, SET, "max.message.bytes", "-1"));
        client.step("set null", alter(TOPIC, topic, SET, "retention.ms", null));
        client.step("append to a number", alter(TOPIC, topic, APPEND, "retention.ms", "5"));
        client.step("subtract from a number", alter(TOPIC, topic, SUBTRACT, "retention.ms", "5"));
        client.step("append a bad value", alter(TOPIC, topic, APPEND, "cleanup.policy", "bogus"));
        client.step("operation 9", alter(TOPIC, topic, 9, "retention.ms", "5"));
        client.step("operation -1", alter(TOPIC, topic, -1, "retention.ms", "5"));
        client.step("good and bad", alter(TOPIC, topic, SET, "retention.ms", "7777", SET, "segment.ms", "x"));
        client.step("empty name", alter(TOPIC, topic, SET, "", "x"));
        describe(client, topic);
    }

    @Scenario("one key twice in a resource, one resource twice in a request")
    void duplicates(ScenarioClient client) {
        String topic = client.topic("a", 1);
        var request = alter(TOPIC, topic, SET, "retention.ms", "1");
        request.resources().find(TOPIC, topic).configs().add(
                new AlterableConfig().setName("retention.ms").setConfigOperation((byte) 0).setValue("2"));
        client.step("key twice", request);
        var q = alter(TOPIC, topic, SET, "retention.ms", "1");
        q.resources().add(
                alter(TOPIC, topic, SET, "segment.ms", "99999").resources().iterator().next().duplicate());
        client.step("resource twice", q);
        describe(client, topic);
    }

    @Scenario("resources that do not exist")
    void unknownResources(ScenarioClient client) {
        client.step("topic", alter(TOPIC, client.name("none"), SET, "retention.ms", "1"));
        client.step("invalid topic", alter(TOPIC, "a/b", SET, "retention.ms", "1"));
        client.step("empty topic", alter(TOPIC, "", SET, "retention.ms", "1"));
        client.step("broker 9999", alter(BROKER, "9999", SET, "log.cleaner.threads", "1"));
        client.step("broker abc", alter(BROKER, "abc", SET, "log.cleaner.threads", "1"));
        for (int type : new int[] {0, 1, 3, 99})
            client.step("type " + type, alter(type, "x", SET, "retention.ms", "1"));
        client.step("none", new IncrementalAlterConfigsRequestData());
        String topic = client.topic("a", 1);
        client.step("no configs", alter(TOPIC, topic));
    }

    @Scenario("validate only changes nothing")
    void validateOnly(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("good", alter(TOPIC, topic, SET, "retention.ms", "5000").setValidateOnly(true));
        client.step("bad", alter(TOPIC, topic, SET, "retention.ms", "x").setValidateOnly(true));
        describe(client, topic);
    }

    @Scenario("broker configs: one that cannot change, one that can, undone at once")
    void broker(ScenarioClient client) {
        String broker = "" + NODE;
        client.step("read only", alter(BROKER, broker, SET, "log.dirs", "/no-such/folder"));
        client.step("bad value", alter(BROKER, broker, SET, "log.cleaner.threads", "0"));
        client.step("validated",
                alter(BROKER, broker, SET, "log.retention.ms", "99999999999").setValidateOnly(true));
        client.step("for all brokers, validated",
                alter(BROKER, "", SET, "log.retention.ms", "99999999999").setValidateOnly(true));
        client.step("unknown name", alter(BROKER, broker, SET, "no.such.config", "1").setValidateOnly(true));
    }

    @Scenario("a smaller message limit takes effect on writes")
    void takesEffect(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("set", alter(TOPIC, topic, SET, "max.message.bytes", "500"));
        client.settle(400);
        client.step("too large now", produce(client, 12, -1, topic, 0, TestBatch.of("x".repeat(600)).build()),
                12);
        client.step("delete", alter(TOPIC, topic, DELETE, "max.message.bytes", null));
        client.settle(400);
        client.step("right again", produce(client, 12, -1, topic, 0, TestBatch.of("x".repeat(600)).build()),
                12);
    }
}

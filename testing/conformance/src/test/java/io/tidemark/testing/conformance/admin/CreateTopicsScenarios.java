package io.tidemark.testing.conformance.admin;

import static io.tidemark.testing.conformance.scenario.ScenarioClient.NODE;
import static io.tidemark.testing.conformance.scenario.TopicRequests.TOPIC;
import static io.tidemark.testing.conformance.scenario.TopicRequests.assigned;
import static io.tidemark.testing.conformance.scenario.TopicRequests.createTopics;
import static io.tidemark.testing.conformance.scenario.TopicRequests.describeConfigs;
import static io.tidemark.testing.conformance.scenario.TopicRequests.ints;
import static io.tidemark.testing.conformance.scenario.TopicRequests.metadata;
import static io.tidemark.testing.conformance.scenario.TopicRequests.newTopic;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** Scenarios of CreateTopics. */
final class CreateTopicsScenarios {
    @Scenario("every version; a second time it exists")
    void everyVersion(ScenarioClient client) {
        client.each("create", ApiKeys.CREATE_TOPICS,
                version -> createTopics(newTopic(client.name("v" + version), 2, 1)));
        client.each("again", ApiKeys.CREATE_TOPICS,
                version -> createTopics(newTopic(client.name("v" + version), 2, 1)));
    }

    @Scenario("partition counts at and beyond the edges")
    void partitionCounts(ScenarioClient client) {
        for (int version : new int[] {2, 3, 4, 7}) {
            for (int n : new int[] {0, -1, -2, 1, 10, 10001, Integer.MAX_VALUE}) {
                client.step(n + " partitions",
                        createTopics(newTopic(client.name("p" + version + "n" + n), n, 1))
                                .setValidateOnly(true),
                        version);
            }
        }
    }

    @Scenario("replication factors at and beyond the edges")
    void replicationFactors(ScenarioClient client) {
        for (int version : new int[] {3, 4, 7}) {
            for (int n : new int[] {0, -1, -2, 30, 32767}) {
                client.step("factor " + n,
                        createTopics(newTopic(client.name("r" + version + "n" + n), 1, n))
                                .setValidateOnly(true),
                        version);
            }
        }
    }

    @Scenario("the server's defaults for partitions and replicas")
    void defaults(ScenarioClient client) {
        client.step("create", createTopics(newTopic(client.name("a"), -1, -1)), 7);
        client.awaitTopic(client.name("a"));
        client.step("metadata", metadata(client.name("a")), 12);
    }

    @Scenario("replicas assigned by hand, valid and invalid")
    void manualAssignment(ScenarioClient client) {
        client.step("right",
                createTopics(
                        assigned(newTopic(client.name("a"), -1, -1), new int[] {NODE}, new int[] {NODE})),
                7);
        client.step("unknown broker",
                createTopics(assigned(newTopic(client.name("b"), -1, -1), new int[] {9999})),
                7);
        client.step("negative broker",
                createTopics(assigned(newTopic(client.name("c"), -1, -1), new int[] {-1})),
                7);
        client.step("the same broker twice",
                createTopics(assigned(newTopic(client.name("d"), -1, -1), new int[] {NODE, NODE})), 7);
        client.step("no broker", createTopics(assigned(newTopic(client.name("e"), -1, -1), new int[] {})), 7);
        client.step("different factors", createTopics(
                assigned(newTopic(client.name("f"), -1, -1), new int[] {NODE}, new int[] {NODE, 9999})), 7);
        var gap = newTopic(client.name("g"), -1, -1);
        gap.assignments()
                .mustAdd(new CreatableReplicaAssignment().setPartitionIndex(0).setBrokerIds(ints(NODE)));
        gap.assignments()
                .mustAdd(new CreatableReplicaAssignment().setPartitionIndex(2).setBrokerIds(ints(NODE)));
        client.step("a gap in the partitions", createTopics(gap), 7);
        var from1 = newTopic(client.name("h"), -1, -1);
        from1.assignments()
                .mustAdd(new CreatableReplicaAssignment().setPartitionIndex(1).setBrokerIds(ints(NODE)));
        client.step("partitions from 1 on", createTopics(from1), 7);
        var neg = newTopic(client.name("i"), -1, -1);
        neg.assignments()
                .mustAdd(new CreatableReplicaAssignment().setPartitionIndex(-1).setBrokerIds(ints(NODE)));
        client.step("a negative partition", createTopics(neg), 7);
    }

    @Scenario("counts and an assignment, both given")
    void assignmentAndCounts(ScenarioClient client) {
        for (int version : new int[] {2, 4, 7}) {
            client.step("partitions too",
                    createTopics(assigned(newTopic(client.name("a" + version), 1, -1), new int[] {NODE})),
                    version);
            client.step("factor too",
                    createTopics(assigned(newTopic(client.name("b" + version), -1, 1), new int[] {NODE})),
                    version);
            client.step("both too",
                    createTopics(assigned(newTopic(client.name("c" + version), 1, 1), new int[] {NODE})),
                    version);
        }
    }

    @Scenario("configs: good ones, unknown ones, bad values, no value")
    void configs(ScenarioClient client) {
        @Nullable
        String[][] configs = {{"retention.ms", "1000"}, {"retention.ms", "-1"}, {"retention.ms", "-2"},
            {"retention.ms", "abc"}, {"retention.ms", ""},
            {"retention.ms", null}, {"no.such.config", "1"}, {"", "1"}, {"cleanup.policy", "compact"},
            {"cleanup.policy", "compact,delete"},
            {"cleanup.policy", "bogus"}, {"cleanup.policy", ""}, {"compression.type", "zstd"},
            {"compression.type", "bogus"},
            {"min.insync.replicas", "0"}, {"min.insync.replicas", "1"}, {"min.insync.replicas", "5"},
            {"max.message.bytes", "-1"},
            {"max.message.bytes", "0"}, {"segment.bytes", "1"}, {"segment.bytes", "1048576"},
            {"segment.ms", "0"}, {"segment.index.bytes", "1"},
            {"message.timestamp.type", "LogAppendTime"}, {"message.timestamp.type", "x"},
            {"min.cleanable.dirty.ratio", "1.1"},
            {"unclean.leader.election.enable", "maybe"}, {"preallocate", "true"}, {"flush.messages", "0"},
            {"file.delete.delay.ms", "-1"},
            {"retention.bytes", "-5"}, {"delete.retention.ms", "-1"}, {"min.compaction.lag.ms", "10"},
            {"max.compaction.lag.ms", "0"},
            {"message.format.version", "2.8"}, {"remote.storage.enable", "true"},
            {"leader.replication.throttled.replicas", "*"},
            {"leader.replication.throttled.replicas", "x:y"}, {"retention.ms", "9223372036854775808"},
            {"retention.ms", " 5 "}};
        int i = 0;
        for (@Nullable
        String[] config : configs) {
            client.step(config[0] + "=" + config[1],
                    createTopics(newTopic(client.name("c" + i++), 1, 1, config)).setValidateOnly(true), 7);
        }
    }

    @Scenario("configs that contradict each other")
    void contradictingConfigs(ScenarioClient client) {
        client.step("compaction lags", createTopics(newTopic(client.name("a"), 1, 1, "min.compaction.lag.ms",
                "1000", "max.compaction.lag.ms", "10")), 7);
        client.step("local retention",
                createTopics(
                        newTopic(client.name("b"), 1, 1, "local.retention.ms", "1000", "retention.ms", "10")),
                7);
        client.step("one good, one bad",
                createTopics(newTopic(client.name("c"), 1, 1, "retention.ms", "10", "segment.ms", "x")), 7);
    }

    @Scenario("one name twice in a request")
    void duplicates(ScenarioClient client) {
        for (int version : new int[] {2, 5, 7}) {
            var request = new CreateTopicsRequestData().setTimeoutMs(5000);
            request.topics().add(newTopic(client.name("d" + version), 1, 1));
            request.topics().add(newTopic(client.name("d" + version), 2, 1));
            request.topics().add(newTopic(client.name("other" + version), 1, 1));
            client.step("twice", request, version);
        }
    }

    @Scenario("names that are not allowed")
    void names(ScenarioClient client) {
        for (String n : new String[] {"", ".", "..", "a b", "a/b", "a:b", "ü", "x".repeat(250),
            "__cluster_metadata", "__consumer_offsets", "__transaction_state"}) {
            client.group("g");
            client.step("'" + (n.length() > 200 ? n.length() + " x" : n) + "'",
                    createTopics(newTopic(n, 1, 1)).setValidateOnly(true), 7);
        }
        client.step("249 long",
                createTopics(newTopic((client.name("L") + "x".repeat(249)).substring(0, 249), 1, 1))
                        .setValidateOnly(true),
                7);
        client.step("all allowed characters",
                createTopics(newTopic(client.name("A.b_c-9"), 1, 1)).setValidateOnly(true), 7);
    }

    @Scenario("names that differ only in . and _")
    void collidingNames(ScenarioClient client) {
        client.topic("a.b", 1);
        client.step("a_b", createTopics(newTopic(client.name("a_b"), 1, 1)), 7);
        var request = createTopics(newTopic(client.name("c.d"), 1, 1), newTopic(client.name("c_d"), 1, 1));
        client.step("both in one request", request, 7);
    }

    @Scenario("validate only: the usual response, and no topic")
    void validateOnly(ScenarioClient client) {
        client.each("validate", ApiKeys.CREATE_TOPICS,
                version -> createTopics(newTopic(client.name("v" + version), 2, 1, "retention.ms", "5000"))
                        .setValidateOnly(true));
        client.settle(100);
        client.step("no topic", metadata(client.name("v7"), client.name("v2")), 12);
    }

    @Scenario("good and bad topics in one request, and none at all")
    void mixed(ScenarioClient client) {
        client.step("mixed", createTopics(newTopic(client.name("a"), 1, 1), newTopic("a/b", 1, 1),
                newTopic(client.name("c"), 0, 1), newTopic(client.name("d"), 1, 50)), 7);
        client.step("none", createTopics(), 7);
    }

    @Scenario("what is created is what is described")
    void created(ScenarioClient client) {
        client.step("create", createTopics(
                newTopic(client.name("a"), 2, 1, "cleanup.policy", "compact", "max.message.bytes", "2000")),
                7);
        client.awaitTopic(client.name("a"));
        client.step("metadata", metadata(client.name("a")), 12);
        client.step("configs", describeConfigs(TOPIC, client.name("a"), "cleanup.policy", "max.message.bytes",
                "segment.bytes"), 4);
    }

    @Scenario("a negative timeout")
    void timeouts(ScenarioClient client) {
        client.step("-1",
                createTopics(newTopic(client.name("b"), 1, 1)).setTimeoutMs(-1).setValidateOnly(true), 7);
        client.step("an invalid name", createTopics(newTopic("a/b", 1, 1)).setTimeoutMs(10000), 7);
    }
}

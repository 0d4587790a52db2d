package io.tidemark.controller.decision.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CreateTopicsTest {
    private static final ClusterImage THREE = ClusterImages.ofBrokers(3);

    @Test
    void aTopicIsThereWithItsPartitionsOnceTheRecordsAreReplayed() {
        ControllerResult<CreateTopicsResponseData> controllerResult = decide(THREE, topic("events", 6, 3));
        CreatableTopicResult result = only(controllerResult);
        assertThat(result.errorCode()).isZero();
        assertThat(result.errorMessage()).isNull();
        assertThat(result.numPartitions()).isEqualTo(6);
        assertThat(result.replicationFactor()).isEqualTo((short) 3);
        TopicImage topic = ClusterImages.topic(ClusterImages.replayed(THREE, controllerResult.records()),
                "events");
        assertThat(topic.id()).isEqualTo(result.topicId());
        assertThat(topic.partitions()).hasSize(6).allSatisfy(partition -> {
            assertThat(partition.isr()).isEqualTo(partition.replicas());
            assertThat(partition.leader()).isEqualTo(partition.preferredLeader());
            assertThat(partition.leaderEpoch()).isZero();
            assertThat(partition.partitionEpoch()).isZero();
            assertThat(partition.lastKnownLeader()).isEqualTo(PartitionImage.NO_LEADER);
        });
    }

    @Test
    void defaultSizesAreThoseOfTheControllersFile() {
        CreatableTopicResult byFile = only(new CreateTopics().decide(THREE, request(topic("t", -1, -1)),
                ClusterImages.context("num.partitions=4", "default.replication.factor=2")));
        assertThat(byFile.numPartitions()).isEqualTo(4);
        assertThat(byFile.replicationFactor()).isEqualTo((short) 2);
        CreatableTopicResult byDefault = only(decide(THREE, topic("t", -1, -1)));
        assertThat(byDefault.numPartitions()).isEqualTo(1);
        assertThat(byDefault.replicationFactor()).isEqualTo((short) 3);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "5, 3"})
    void withoutASettingATopicHasAReplicaOnEachBrokerUpToThree(int brokers, short replicas) {
        ClusterImage image = ClusterImages.ofBrokers(brokers);

        assertThat(only(decide(image, topic("t", -1, -1))).replicationFactor()).isEqualTo(replicas);
        assertThat(only(new CreateTopics().decide(image, request(topic("t", -1, -1)),
                ClusterImages.context("default.replication.factor=1"))).replicationFactor()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"1, -1, num.partitions=1, true", "2, -1, num.partitions=1, true",
        "3, -1, num.partitions=1, false", "1, 1, num.partitions=1, false",
        "1, -1, default.replication.factor=1, false"})
    void aTopicAwaitsReplicasOnlyIfNobodyHasChosenItsLowFactor(int brokers, int factor, String setting,
            boolean awaits) {
        assertThat(new CreateTopics().decide(ClusterImages.ofBrokers(brokers), request(topic("t", 1, factor)),
                ClusterImages.context(setting)).records().getLast().getPartitionCreated().getAwaitsReplicas())
                .isEqualTo(awaits);
    }

    @Test
    void aDefaultReplicationFactorIsNotLoweredForOrdinaryTopics() {
        assertRefused(new CreateTopics().decide(THREE, request(topic("t", -1, -1)),
                ClusterImages.context("default.replication.factor=4")), Errors.INVALID_REPLICATION_FACTOR,
                "A replication factor of 4 needs as many brokers, but there are 3.");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "5, 3"})
    void anInternalTopicHasAsManyReplicasAsThereAreBrokersForIt(int brokers, short replicas) {
        for (String name : List.of("__consumer_offsets", "__transaction_state", "__share_group_state")) {
            CreatableTopicResult result = only(decide(ClusterImages.ofBrokers(brokers), topic(name, -1, -1)));
            assertThat(result.replicationFactor()).isEqualTo(replicas);
            assertThat(result.numPartitions()).isEqualTo(50);
        }
    }

    @ParameterizedTest
    @CsvSource({"__consumer_offsets, offsets.topic", "__transaction_state, transaction.state.log",
        "__share_group_state, share.coordinator.state.topic", "_schemas, offsets.topic"})
    void aFactorThatIsSetForAnInternalTopicIsNeverLowered(String name, String prefix) {
        CreatableTopicResult result = only(new CreateTopics().decide(ClusterImages.ofBrokers(2),
                request(topic(name, -1, -1)), ClusterImages.context(prefix + ".replication.factor=3")));
        assertThat(result.errorCode()).isEqualTo(Errors.INVALID_REPLICATION_FACTOR.code());
    }

    @Test
    void theResponseHasEachConfigWithItsSource() {
        ClusterImage image = THREE.replay(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "",
                Map.of("log.segment.bytes", "2097152")));
        CreatableTopic topic = topic("t", 1, 3);
        config(topic, "retention.ms", "60000");
        CreatableTopicResult result = only(new CreateTopics().decide(image, request(topic),
                ClusterImages.context("message.max.bytes=500000")));
        Map<String, CreatableTopicConfigs> configs = new HashMap<>();
        result.configs().forEach(each -> configs.put(each.name(), each));
        assertConfig(configs, "retention.ms", "60000", ConfigSource.TOPIC_CONFIG);
        assertConfig(configs, "segment.bytes", "2097152", ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
        assertConfig(configs, "max.message.bytes", "500000", ConfigSource.STATIC_BROKER_CONFIG);
        assertConfig(configs, "cleanup.policy", "delete", ConfigSource.DEFAULT_CONFIG);
        assertConfig(configs, "min.insync.replicas", "2", ConfigSource.DEFAULT_CONFIG);
        assertThat(configs.keySet()).containsExactlyInAnyOrderElementsOf(TopicKeys.all().stream()
                .filter(key -> !key.isInternal() && !key.isOwn()).map(ConfigKey::name).toList());
    }

    private static void assertConfig(Map<String, CreatableTopicConfigs> configs, String name, String value,
            ConfigSource source) {
        assertThat(configs.get(name)).isEqualTo(new CreatableTopicConfigs().setName(name).setValue(value)
                .setConfigSource(source.wireId()));
    }

    @Test
    void configsAreKeptAndTheLastOfAKeyCounts() {
        CreatableTopic topic = topic("t", 1, 1);
        config(topic, "retention.ms", "1");
        config(topic, "retention.ms", "7d");
        config(topic, "cleanup.policy", "compact,delete,compact");
        ClusterImage after = ClusterImages.replayed(THREE, decide(THREE, topic).records());
        assertThat(after.configs().of(ConfigResource.topic("t")).values())
                .isEqualTo(Map.of("retention.ms", "7d", "cleanup.policy", "compact,delete"));
    }

    @Test
    void validateOnlyHasTheSameResponseAndChangesNothing() {
        ControllerResult<CreateTopicsResponseData> controllerResult = new CreateTopics().decide(THREE,
                request(topic("good", 2, 2), topic("bad", 2, 4)).setValidateOnly(true),
                ClusterImages.context());
        assertThat(controllerResult.records()).isEmpty();
        assertThat(result(controllerResult, "good").errorCode()).isZero();
        assertThat(result(controllerResult, "good").numPartitions()).isEqualTo(2);
        assertThat(result(controllerResult, "good").topicId()).isEqualTo(Uuid.ZERO_UUID);
        assertThat(Errors.forCode(result(controllerResult, "bad").errorCode()))
                .isEqualTo(Errors.INVALID_REPLICATION_FACTOR);
    }

    @Test
    void oneBadTopicDoesNotSpoilTheOthers() {
        ClusterImage image = ClusterImages.withTopic(THREE, "there", 0);
        CreatableTopic badConfig = topic("bad-config", 1, 1);
        config(badConfig, "retention.ms", "soon");
        ControllerResult<CreateTopicsResponseData> controllerResult = decide(image, topic("a", 1, 1),
                topic("there", 1, 1),
                badConfig, topic("b/c", 1, 1), topic("z", 3, 3));
        ClusterImage after = ClusterImages.replayed(image, controllerResult.records());
        assertThat(after.topics().names()).containsExactly("a", "there", "z");
        assertThat(controllerResult.response().topics()).hasSize(5);
        assertThat(errors(controllerResult))
                .isEqualTo(Map.of("a", Errors.NONE, "there", Errors.TOPIC_ALREADY_EXISTS,
                        "bad-config", Errors.INVALID_CONFIG, "b/c", Errors.INVALID_TOPIC_EXCEPTION, "z",
                        Errors.NONE));
    }

    @Test
    void aTopicThatIsThereTwiceIsRefusedOnce() {
        ControllerResult<CreateTopicsResponseData> controllerResult = decide(THREE, topic("twice", 1, 1),
                topic("once", 1, 1),
                topic("twice", 2, 1));
        assertThat(errors(controllerResult))
                .isEqualTo(Map.of("twice", Errors.INVALID_REQUEST, "once", Errors.NONE));
        assertThat(controllerResult.response().topics()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "0 | 1 | INVALID_PARTITIONS | The number of partitions must be at least 1, or -1 for the default.",
        "-2 | 1 | INVALID_PARTITIONS | The number of partitions must be at least 1, or -1 for the default.",
        "1 | 0 | INVALID_REPLICATION_FACTOR | The replication factor must be at least 1, or -1 for the default.",
        "1 | -2 | INVALID_REPLICATION_FACTOR | The replication factor must be at least 1, or -1 for the default.",
        "1 | 4 | INVALID_REPLICATION_FACTOR | A replication factor of 4 needs as many brokers, but there are 3."})
    void sizesThatCannotBeAreRefused(int partitions, int replicationFactor, Errors error, String why) {
        assertRefused(decide(THREE, topic("t", partitions, replicationFactor)), error, why);
    }

    @ParameterizedTest
    @CsvSource({"'', INVALID_TOPIC_EXCEPTION", "., INVALID_TOPIC_EXCEPTION", "a b, INVALID_TOPIC_EXCEPTION",
        "a.b, INVALID_TOPIC_EXCEPTION", "a_b, TOPIC_ALREADY_EXISTS",
        "__cluster_metadata, INVALID_REQUEST"})
    void namesThatCannotBeAreRefused(String name, Errors error) {
        ControllerResult<CreateTopicsResponseData> controllerResult = decide(
                ClusterImages.withTopic(THREE, "a_b", 0),
                topic(name, 1, 1));
        assertThat(controllerResult.records()).isEmpty();
        assertThat(Errors.forCode(only(controllerResult).errorCode())).isEqualTo(error);
    }

    @Test
    void namesOfOneRequestCollideToo() {
        ControllerResult<CreateTopicsResponseData> controllerResult = decide(THREE, topic("a.b", 1, 1),
                topic("a_b", 1, 1));
        assertThat(errors(controllerResult))
                .isEqualTo(Map.of("a.b", Errors.NONE, "a_b", Errors.INVALID_TOPIC_EXCEPTION));
        assertThat(result(controllerResult, "a_b").errorMessage())
                .contains("The name collides with the topic a.b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "retention.msec | 1 | \"retention.msec\" is not a topic's key: did you mean retention.ms?",
        "retention.ms | soon | retention.ms is \"soon\", but must be a number of milliseconds",
        "retention.ms | | The config retention.ms has no value.",
        "min.compaction.lag.ms | 9223372036854775807 | ",
        "remote.storage.enable | true | remote.storage.enable cannot be true while remote.log.storage.system.enable is false on the active controller. Set it on all nodes, also those that are only controllers."})
    void configsThatCannotBeAreRefused(String key, String value, String why) {
        CreatableTopic topic = topic("t", 1, 1);
        config(topic, key, value);
        ControllerResult<CreateTopicsResponseData> controllerResult = decide(THREE, topic);
        if (why == null)
            assertThat(only(controllerResult).errorCode()).isZero();
        else
            assertRefused(controllerResult, Errors.INVALID_CONFIG, why);
    }

    private static ControllerResult<CreateTopicsResponseData> tiered(ClusterImage image, String name,
            String... configs) {
        CreatableTopic topic = topic(name, 2, 3);
        config(topic, "remote.storage.enable", "true");
        for (int i = 0; i < configs.length; i += 2)
            config(topic, configs[i], configs[i + 1]);
        return new CreateTopics().decide(image, request(topic),
                ClusterImages.context("remote.log.storage.system.enable=true"));
    }

    @Test
    void aTopicInRemoteStorageMayBeCompactedAndIsCopiedBeforeItLeavesTheDisk() {
        assertThat(only(tiered(THREE, "t", "cleanup.policy", "compact")).errorCode()).isZero();
        assertRefused(tiered(THREE, "t", "local.retention.ms", "1000", "remote.copy.lag.ms", "1001"),
                Errors.INVALID_CONFIG, "remote.copy.lag.ms is 1001, but must be at most local.retention.ms");
    }

    @Test
    void theTopicsOfCoordinatorsStayOnTheDisks() {
        for (String name : List.of("__consumer_offsets", "__transaction_state", "__share_group_state",
                "_schemas"))
            assertRefused(tiered(THREE, name), Errors.INVALID_CONFIG,
                    "brokers read it from their disks");
    }

    @Test
    void aRestoredTopicHasItsOldIdALaterLeaderEpochAndOnlyItsLeadersInSync() {
        RestoredTopic restored = new RestoredTopic(new Uuid(7, 7), 1_005, "");
        ClusterImage image = ClusterImages.replayed(THREE,
                tiered(THREE, "t", RestoredTopic.CONFIG, restored.toString()).records());
        assertThat(ClusterImages.topic(image, "t").id()).isEqualTo(restored.topicId());
        assertThat(ClusterImages.topic(image, "t").partitions()).hasSize(2).allSatisfy(partition -> {
            assertThat(partition.leaderEpoch()).isEqualTo(1_005);
            assertThat(partition.isr().toArray()).containsExactly(partition.leader());
        });
        assertThat(image.configs().of(ConfigResource.topic("t")).values())
                .containsOnlyKeys("remote.storage.enable");
        assertRefused(tiered(image, "u", RestoredTopic.CONFIG, restored.toString()), Errors.INVALID_CONFIG,
                "A topic already has the id");
    }

    @Test
    void aRenamedTopicIsRestoredOnlyIfAllNodesFindItsObjects() {
        String restored = new RestoredTopic(new Uuid(7, 7), 1_005, "first").toString();
        assertRefused(tiered(THREE.replay(Events.featureLevel("metadata.version", 3)), "t",
                RestoredTopic.CONFIG, restored), Errors.INVALID_CONFIG, "features upgrade");
        ClusterImage image = THREE.replay(Events.featureLevel("metadata.version", 4));
        image = ClusterImages.replayed(image, tiered(image, "t", RestoredTopic.CONFIG, restored).records());
        assertThat(ClusterImages.topic(image, "t").originalName()).isEqualTo("first");
    }

    @ParameterizedTest
    @CsvSource({"''", "yes", "AAAAAAAAAAcAAAAAAAAABw:0", "AAAAAAAAAAcAAAAAAAAABw:9999999999",
        "AAAAAAAAAAAAAAAAAAAAAQ:5", "AAAAAAAAAAcAAAAAAAAABw:5:..", "AAAAAAAAAAcAAAAAAAAABw:5:a/b"})
    void aRestoreNeedsAnIdAndAnEpochThatATopicMayHave(String value) {
        assertRefused(tiered(THREE, "t", RestoredTopic.CONFIG, value), Errors.INVALID_CONFIG,
                "remote.storage.restore must be TOPICID:LEADEREPOCH");
    }

    @Test
    void valuesThatDoNotFitTogetherAreRefused() {
        CreatableTopic topic = topic("t", 1, 1);
        config(topic, "min.compaction.lag.ms", "10");
        config(topic, "max.compaction.lag.ms", "5");
        assertRefused(decide(THREE, topic), Errors.INVALID_CONFIG,
                "min.compaction.lag.ms is 10, but must be at most max.compaction.lag.ms, which is 5");
    }

    @Test
    void replicasCanBeAssignedByHand() {
        ControllerResult<CreateTopicsResponseData> controllerResult = decide(ClusterImages.fenced(THREE, 2),
                assigned("t", Map.of(1, List.of(2, 0), 0, List.of(1, 2))));
        assertThat(only(controllerResult).numPartitions()).isEqualTo(2);
        assertThat(only(controllerResult).replicationFactor()).isEqualTo((short) 2);
        TopicImage topic = ClusterImages.topic(
                ClusterImages.replayed(ClusterImages.fenced(THREE, 2), controllerResult.records()),
                "t");
        assertThat(topic.partitions().get(0).replicas()).isEqualTo(BrokerIds.of(1, 2));
        assertThat(topic.partitions().get(1).replicas()).isEqualTo(BrokerIds.of(2, 0));
        assertThat(topic.partitions().get(1).isr()).isEqualTo(BrokerIds.of(0));
        assertThat(topic.partitions().get(1).leader()).isZero();
    }

    @Test
    void assignmentsThatCannotBeAreRefused() {
        ClusterImage image = ClusterImages.fenced(ClusterImages.ofBrokers(4), 3);
        assertAssignment(image,
                "Partitions must be numbered consecutively from 0, but there is no assignment of partition 1.",
                Map.of(0, List.of(0), 2, List.of(1)));
        assertAssignment(image, "no assignment of partition 0", Map.of(1, List.of(0)));
        assertAssignment(image, "no assignment of partition 0", Map.of(-1, List.of(0)));
        assertAssignment(image, "The assignment of partition 0 has no replicas.", Map.of(0, List.of()));
        assertAssignment(image, "has broker 1 more than once", Map.of(0, List.of(1, 1)));
        assertAssignment(image, "has broker 9, which is not registered", Map.of(0, List.of(1, 9)));
        assertAssignment(image, "has broker -1, which is not registered", Map.of(0, List.of(1, -1)));
        assertAssignment(image, "where the others have", Map.of(0, List.of(1, 2), 1, List.of(1)));
        assertAssignment(image, "all its brokers are fenced or shutting down", Map.of(0, List.of(3)));
        assertAssignment(ClusterImages.shuttingDown(image, 0), "all its brokers are fenced or shutting down",
                Map.of(0, List.of(3, 0)));
    }

    private static void assertAssignment(ClusterImage image, String why,
            Map<Integer, List<Integer>> assignments) {
        assertRefused(decide(image, assigned("t", assignments)), Errors.INVALID_REPLICA_ASSIGNMENT, why);
    }

    @Test
    void aPartitionIsAssignedOnlyOnceAndWithoutSizes() {
        CreatableTopic twice = assigned("t", Map.of(0, List.of(0)));
        twice.assignments()
                .add(new CreatableReplicaAssignment().setPartitionIndex(0).setBrokerIds(List.of(1)));
        assertRefused(decide(THREE, twice), Errors.INVALID_REPLICA_ASSIGNMENT,
                "Partition 0 is assigned more than once.");
        assertRefused(decide(THREE, assigned("t", Map.of(0, List.of(0))).setNumPartitions(1)),
                Errors.INVALID_REQUEST, "must be -1");
        assertRefused(decide(THREE, assigned("t", Map.of(0, List.of(0))).setReplicationFactor((short) 1)),
                Errors.INVALID_REQUEST, "must be -1");
    }

    @Test
    void brokersThatAreFencedOrGoingAwayAreNotInSyncInANewPartition() {
        ClusterImage image = ClusterImages.shuttingDown(ClusterImages.fenced(ClusterImages.ofBrokers(4), 0),
                1);
        DecisionContext context = ClusterImages.context(ClusterImages.SEED, Set.of(2));
        ControllerResult<CreateTopicsResponseData> controllerResult = new CreateTopics().decide(image,
                request(topic("t", 5, 3)),
                context);
        ClusterImage after = ClusterImages.replayed(image, controllerResult.records());
        assertThat(ClusterImages.topic(after, "t").partitions()).hasSize(5).allSatisfy(partition -> {
            assertThat(partition.isr()).isEqualTo(BrokerIds.of(3));
            assertThat(partition.leader()).isEqualTo(3);
            assertThat(partition.replicas().size()).isEqualTo(3);
        });
    }

    @Test
    void withoutABrokerThatIsReadyNoTopicIsCreated() {
        assertRefused(decide(ClusterImages.fenced(THREE, 0, 1, 2), topic("t", 1, 1)),
                Errors.INVALID_REPLICATION_FACTOR,
                "At least one broker must be available to lead, but there are 3, of which 3 are fenced or shutting down.");
        assertRefused(decide(ClusterImage.EMPTY, topic("t", 1, 1)), Errors.INVALID_REPLICATION_FACTOR,
                "there are 0");
    }

    @Test
    void tenThousandPartitionsFitIntoOneRequestAndTheNextTopicDoesNot() {
        ClusterImage image = ClusterImages.ofBrokers(6);
        ControllerResult<CreateTopicsResponseData> controllerResult = decide(image, topic("huge", 10_000, 3),
                topic("more", 1, 1));
        assertThat(errors(controllerResult))
                .isEqualTo(Map.of("huge", Errors.NONE, "more", Errors.POLICY_VIOLATION));
        assertThat(result(controllerResult, "more").errorMessage()).contains("10000 partitions at most");
        ClusterImage after = ClusterImages.replayed(image, controllerResult.records());
        assertThat(after.topics().partitionCount()).isEqualTo(10_000);
    }

    @ParameterizedTest
    @CsvSource({"10001, 1", "2147483647, 1", "2147483647, 32767", "10001, 32767"})
    void moreThanARequestMayCreateIsRefusedBeforeItIsPlaced(int partitions, int replicationFactor) {
        assertRefused(decide(THREE, topic("t", partitions, replicationFactor)), Errors.POLICY_VIOLATION,
                "send the rest in another request");
        Map<Integer, List<Integer>> assignments = new HashMap<>();
        IntStream.range(0, 10_001).forEach(number -> assignments.put(number, List.of(0)));
        assertRefused(decide(THREE, assigned("t", assignments)), Errors.POLICY_VIOLATION, "10000");
    }

    @Test
    void longConfigsThatDoNotFitIntoAnEntryAreRefused() {
        List<CreatableTopic> topics = new ArrayList<>();
        String replicas = IntStream.range(100_000, 102_000).mapToObj(i -> i + ":100000")
                .collect(Collectors.joining(","));
        for (int i = 0; i < 200; i++) {
            CreatableTopic topic = topic("t" + i, 1, 1);
            config(topic, "leader.replication.throttled.replicas", replicas);
            topics.add(topic);
        }
        ControllerResult<CreateTopicsResponseData> controllerResult = decide(THREE,
                topics.toArray(CreatableTopic[]::new));
        assertThat(new HashSet<>(errors(controllerResult).values()))
                .containsExactlyInAnyOrder(Errors.NONE, Errors.POLICY_VIOLATION);
        ClusterImages.replayed(THREE, controllerResult.records());
    }

    @Test
    void idsAreRandomAndNeverOneThatIsInUseOrReserved() {
        ClusterImage image = THREE;
        Set<Uuid> ids = new HashSet<>();
        for (int i = 0; i < 300; i++) {
            // The seed is the same each time, and so are the random numbers.
            ControllerResult<CreateTopicsResponseData> controllerResult = decide(image, topic("t" + i, 1, 1));
            Uuid id = only(controllerResult).topicId();
            assertThat(ids.add(id)).isTrue();
            assertThat(Uuid.RESERVED).doesNotContain(id);
            assertThat(id.toString()).doesNotStartWith("-");
            image = ClusterImages.replayed(image, controllerResult.records());
        }
    }

    private static CreatableTopic topic(String name, int partitions, int replicationFactor) {
        return new CreatableTopic().setName(name).setNumPartitions(partitions)
                .setReplicationFactor((short) replicationFactor);
    }

    private static CreatableTopic assigned(String name, Map<Integer, List<Integer>> assignments) {
        CreatableTopic topic = topic(name, -1, -1);
        assignments.forEach((number, replicas) -> topic.assignments()
                .add(new CreatableReplicaAssignment().setPartitionIndex(number).setBrokerIds(replicas)));
        return topic;
    }

    private static void config(CreatableTopic topic, String key, String value) {
        topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value));
    }

    private static CreateTopicsRequestData request(CreatableTopic... topics) {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        for (CreatableTopic topic : topics)
            request.topics().add(topic);
        return request;
    }

    private static ControllerResult<CreateTopicsResponseData> decide(ClusterImage image,
            CreatableTopic... topics) {
        return new CreateTopics().decide(image, request(topics), ClusterImages.context());
    }

    private static CreatableTopicResult only(ControllerResult<CreateTopicsResponseData> controllerResult) {
        assertThat(controllerResult.response().topics()).hasSize(1);
        return controllerResult.response().topics().iterator().next();
    }

    private static CreatableTopicResult result(ControllerResult<CreateTopicsResponseData> controllerResult,
            String name) {
        return controllerResult.response().topics().find(name);
    }

    private static Map<String, Errors> errors(ControllerResult<CreateTopicsResponseData> controllerResult) {
        Map<String, Errors> errors = new HashMap<>();
        controllerResult.response().topics()
                .forEach(each -> errors.put(each.name(), Errors.forCode(each.errorCode())));
        return errors;
    }

    private static void assertRefused(ControllerResult<CreateTopicsResponseData> controllerResult,
            Errors error, String why) {
        assertThat(controllerResult.records()).isEmpty();
        CreatableTopicResult result = only(controllerResult);
        assertThat(Errors.forCode(result.errorCode())).isEqualTo(error);
        assertThat(result.errorMessage()).contains(why);
        assertThat(result.topicId()).isEqualTo(Uuid.ZERO_UUID);
    }
}

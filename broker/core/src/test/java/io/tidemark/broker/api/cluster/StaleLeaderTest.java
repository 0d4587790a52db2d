package io.tidemark.broker.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TestRequests;
import io.tidemark.broker.net.RawClient;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks what a broker returns about a partition that it leads by its metadata image, while it suspects that another
 * broker has become the leader.
 */
class StaleLeaderTest {
    @TempDir
    private Path root;
    private TestBroker broker;
    private TopicIdPartition doubted;

    @BeforeEach
    void start() throws Exception {
        broker = new TestBroker(root);
        broker.topicOn("idle", TestBroker.SELF, TestBroker.OTHER);
        doubted = new TopicIdPartition(broker.topicOn("t", TestBroker.SELF, TestBroker.OTHER), 0, "t");
        broker.setLeaderStale(doubted, true);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void metadataNamesTheLikelySuccessorToEveryClient() throws Exception {
        for (int version = 4; version <= 13; version++) {
            MetadataResponsePartition partition = partitionOf("t", version);
            assertThat(partition.leaderId()).isEqualTo(TestBroker.OTHER);
            assertThat(partition.errorCode()).isEqualTo(Errors.NONE.code());
        }
    }

    private MetadataResponsePartition partitionOf(String topic, int version) throws Exception {
        MetadataResponseData response = broker.sendAndReceive(ApiKeys.METADATA, version,
                new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(topic))));
        return response.topics().find(topic).partitions().getFirst();
    }

    @Test
    void clientsOfOtherPartitionsAreSentAwayTooOnceTheLeaseHasEnded() throws Exception {
        assertThat(partitionOf("idle", 12).leaderId()).isEqualTo(TestBroker.SELF);
        broker.expireSession();
        assertThat(partitionOf("idle", 12).leaderId()).isEqualTo(TestBroker.OTHER);
    }

    @Test
    void brokerThatWasPausedFindsOutWhoLeadsBeforeItAnswers() throws Exception {
        broker.setLeaderStale(doubted, false);
        broker.expireSession();
        try (RawClient client = broker.connect()) {
            client.send(broker.frame(ApiKeys.METADATA, 12, new MetadataRequestData().setTopics(null)));
            // The only shard has handled the first request by the time that it answers this one.
            brokers(List.of());
            broker.reassign(doubted.topicId(), List.of(TestBroker.OTHER, TestBroker.SELF));
            MetadataResponseData response = broker.receive(client, ApiKeys.METADATA, 12);
            assertThat(response.topics().find("t").partitions().getFirst().leaderId())
                    .isEqualTo(TestBroker.OTHER);
        }
    }

    @Test
    void responseBehindAWaitingOneNamesNoSuccessorOnceTheDoubtIsResolved() throws Exception {
        Uuid other = broker.topicOn("other", TestBroker.SELF, TestBroker.OTHER);
        try (RawClient client = broker.connect()) {
            client.send(broker.frame(ApiKeys.PRODUCE, 10,
                    TestRequests.produce(-1, TestRequests.to("other", other,
                            TestRequests.part(0, TestRequests.records(TestRequests.T0))))));
            client.send(broker.frame(ApiKeys.METADATA, 12, new MetadataRequestData().setTopics(null)));
            // The only shard has handled both by the time that it answers this one.
            brokers(List.of());
            broker.setLeaderStale(doubted, false);
            broker.reassign(other, List.of(TestBroker.OTHER));
            client.receive();
            MetadataResponseData response = broker.receive(client, ApiKeys.METADATA, 12);
            assertThat(response.topics().find("t").partitions().getFirst().leaderId())
                    .isEqualTo(TestBroker.SELF);
        }
    }

    @Test
    void metadataOmitsTheStaleBroker() throws Exception {
        broker.expireSession();
        assertThat(brokers(null)).containsExactly(TestBroker.OTHER);
        broker.setLeaderStale(doubted, false);
        assertThat(brokers(null)).containsExactly(TestBroker.SELF, TestBroker.OTHER);
    }

    @Test
    void everyLeaderThatIsNamedHasAnAddress() throws Exception {
        Uuid clicks = broker.topic("clicks", 1);
        broker.expireSession();
        assertThat(brokers(null)).contains(TestBroker.SELF);
        assertThat(brokers(List.of(new MetadataRequestTopic().setTopicId(clicks)))).contains(TestBroker.SELF);
        assertThat(brokers(List.of(new MetadataRequestTopic().setName("t"))))
                .containsExactly(TestBroker.OTHER);
    }

    @ParameterizedTest
    @CsvSource({"librdkafka, tx, 13, true", "confluent-kafka-python, tx, 13, true", "librdkafka, , 13, false",
        "librdkafka, tx, 12, false", "apache-kafka-java, tx, 13, false"})
    void onlyTransactionalLibrdkafkaKeepsStaleAndFencedBrokers(String software,
            @Nullable String transactionalId,
            int version, boolean keeps) throws Exception {
        broker.expireSession();
        try (RawClient client = producer(software, transactionalId)) {
            assertThat(metadata(client, version).brokers().find(TestBroker.SELF) != null).isEqualTo(keeps);
            ClusterImage image = broker.images.get();
            broker.images.set(
                    image.replay(List.of(Events.fenced(TestBroker.OTHER, 20)), image.endOffset() + 1)
                            .after());
            MetadataResponseData response = metadata(client, version);
            assertThat(response.brokers().find(TestBroker.OTHER) != null).isEqualTo(keeps);
            assertThat(response.controllerId()).isEqualTo(TestBroker.SELF);
        }
    }

    private RawClient producer(String software, @Nullable String transactionalId) throws Exception {
        RawClient client = broker.connect();
        client.send(broker.frame(ApiKeys.API_VERSIONS, 3,
                new ApiVersionsRequestData().setClientSoftwareName(software)
                        .setClientSoftwareVersion("2.14.1")));
        broker.receive(client, ApiKeys.API_VERSIONS, 3);
        client.send(broker.frame(ApiKeys.PRODUCE, 10,
                new ProduceRequestData().setAcks((short) -1).setTransactionalId(transactionalId)));
        broker.receive(client, ApiKeys.PRODUCE, 10);
        return client;
    }

    private MetadataResponseData metadata(RawClient client, int version) throws Exception {
        client.send(broker.frame(ApiKeys.METADATA, version, new MetadataRequestData().setTopics(null)));
        return broker.receive(client, ApiKeys.METADATA, version);
    }

    @Test
    void metadataWithoutTopicsHasAllBrokers() throws Exception {
        assertThat(brokers(List.of())).containsExactly(TestBroker.SELF, TestBroker.OTHER);
    }

    private List<Integer> brokers(@Nullable List<MetadataRequestTopic> topics) throws Exception {
        MetadataResponseData response = broker.sendAndReceive(ApiKeys.METADATA, 12,
                new MetadataRequestData().setTopics(topics));
        return response.brokers().stream().map(MetadataResponseBroker::nodeId).toList();
    }

    @Test
    void describeTopicPartitionsReturnsNoLeader() throws Exception {
        DescribeTopicPartitionsResponseData response = broker.sendAndReceive(
                ApiKeys.DESCRIBE_TOPIC_PARTITIONS, 0,
                new DescribeTopicPartitionsRequestData().setTopics(List.of(new TopicRequest().setName("t"))));
        List<DescribeTopicPartitionsResponsePartition> partitions = response.topics().find("t").partitions();
        assertThat(partitions.getFirst().leaderId()).isEqualTo(-1);
        assertThat(partitions.getFirst().errorCode()).isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
    }

    @Test
    void leaderIsReturnedAgainWhenTheDoubtIsResolved() throws Exception {
        broker.setLeaderStale(doubted, false);
        MetadataResponseData response = broker.sendAndReceive(ApiKeys.METADATA, 12,
                new MetadataRequestData().setTopics(null));
        assertThat(response.topics().find("t").partitions()).extracting(MetadataResponsePartition::leaderId)
                .containsExactly(TestBroker.SELF);
    }
}

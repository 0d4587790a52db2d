package io.tidemark.broker.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.RawClient;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import java.nio.file.Path;
import java.util.ArrayList;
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
        Uuid id = broker.topic("t", 2);
        doubted = new TopicIdPartition(id, 1, "t");
        broker.setLeaderStale(doubted, true);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void metadataReturnsNoLeader() throws Exception {
        for (int version = 4; version <= 13; version++) {
            MetadataResponseData response = broker.sendAndReceive(ApiKeys.METADATA, version,
                    new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName("t"))));
            List<MetadataResponsePartition> partitions = response.topics().find("t").partitions();
            assertThat(partitions.get(0).leaderId()).isEqualTo(TestBroker.SELF);
            assertThat(partitions.get(0).errorCode()).isEqualTo(Errors.NONE.code());
            assertThat(partitions.get(1).leaderId()).isEqualTo(-1);
            assertThat(partitions.get(1).errorCode()).isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
        }
    }

    @Test
    void olderClientThatKeepsAskingIsReferredToAFollower() throws Exception {
        Uuid id = broker.topicOn("replicated", TestBroker.SELF, TestBroker.OTHER);
        broker.setLeaderStale(new TopicIdPartition(id, 0, "replicated"), true);
        assertThat(leadersOnOneConnection(4)).containsExactly(-1, -1, -1, TestBroker.OTHER, -1);
        assertThat(leadersOnOneConnection(13)).containsOnly(-1);
    }

    private List<Integer> leadersOnOneConnection(int version) throws Exception {
        List<Integer> leaders = new ArrayList<>();
        try (RawClient client = broker.connect()) {
            for (int i = 0; i <= LeaderReferrals.RESPONSES_PER_REFERRAL; i++) {
                client.send(
                        broker.frame(ApiKeys.METADATA, version, new MetadataRequestData().setTopics(null)));
                MetadataResponseData response = broker.receive(client, ApiKeys.METADATA, version);
                leaders.add(response.topics().find("replicated").partitions().getFirst().leaderId());
            }
        }
        return leaders;
    }

    @Test
    void metadataOmitsTheStaleBroker() throws Exception {
        assertThat(brokers(null)).containsExactly(TestBroker.OTHER);
        broker.setLeaderStale(doubted, false);
        assertThat(brokers(null)).containsExactly(TestBroker.SELF, TestBroker.OTHER);
    }

    @Test
    void writersOfAnAsyncTopicStillGetTheAddressOfItsLeader() throws Exception {
        Uuid clicks = broker.topic("clicks", 1);
        ClusterImage image = broker.images.get();
        broker.images.set(image.replay(
                List.of(Events.asyncTopics(TestBroker.SELF, broker.images.ownBrokerEpoch(), List.of(clicks))),
                image.endOffset() + 1).after());
        assertThat(brokers(null)).contains(TestBroker.SELF);
        assertThat(brokers(List.of(new MetadataRequestTopic().setName("clicks")))).contains(TestBroker.SELF);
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

    @Test
    void clientThatKeepsTheStaleBrokerIsReferredToAFollower() throws Exception {
        Uuid id = broker.topicOn("replicated", TestBroker.SELF, TestBroker.OTHER);
        broker.setLeaderStale(new TopicIdPartition(id, 0, "replicated"), true);
        try (RawClient client = producer("librdkafka", "tx")) {
            for (int i = 1; i < LeaderReferrals.RESPONSES_PER_REFERRAL; i++)
                metadata(client, 13);
            assertThat(metadata(client, 13).topics().find("replicated").partitions().getFirst().leaderId())
                    .isEqualTo(TestBroker.OTHER);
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
        assertThat(partitions.get(0).leaderId()).isEqualTo(TestBroker.SELF);
        assertThat(partitions.get(1).leaderId()).isEqualTo(-1);
        assertThat(partitions.get(1).errorCode()).isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
    }

    @Test
    void leaderIsReturnedAgainWhenTheDoubtIsResolved() throws Exception {
        broker.setLeaderStale(doubted, false);
        MetadataResponseData response = broker.sendAndReceive(ApiKeys.METADATA, 12,
                new MetadataRequestData().setTopics(null));
        assertThat(response.topics().find("t").partitions()).extracting(MetadataResponsePartition::leaderId)
                .containsExactly(TestBroker.SELF, TestBroker.SELF);
    }
}

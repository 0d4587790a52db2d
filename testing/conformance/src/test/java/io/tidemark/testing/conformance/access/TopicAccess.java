package io.tidemark.testing.conformance.access;

import static io.tidemark.testing.conformance.access.RecordAccess.TOPICS;
import static io.tidemark.testing.conformance.access.TestPrincipals.NEW_TOPIC;
import static io.tidemark.testing.conformance.access.TestPrincipals.OLD_TOPIC;
import static io.tidemark.testing.conformance.access.TestPrincipals.OTHER_TOPIC;
import static io.tidemark.testing.conformance.access.TestPrincipals.TOPIC;

import java.util.List;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;

/** The requests about topics. */
final class TopicAccess {
    private static final int PATIENCE_MS = 10_000;

    private TopicAccess() {}

    /** Requests that change no topic. */
    static List<AccessRequest> reading() {
        return List.of(
                AccessRequest.of(ApiKeys.METADATA, 13, "of topics", metadata(TOPICS, false)),
                AccessRequest.of(ApiKeys.METADATA, 8, "of topics, with operations",
                        metadata(TOPICS, false).setIncludeClusterAuthorizedOperations(true)
                                .setIncludeTopicAuthorizedOperations(true)),
                AccessRequest.by(ApiKeys.METADATA, 13, "of topic ids", TopicAccess::metadataByIds),
                AccessRequest.of(ApiKeys.METADATA, 13, "of all topics",
                        new MetadataRequestData().setTopics(null)
                                .setIncludeTopicAuthorizedOperations(true)),
                AccessRequest.of(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, 0, "of topics", partitions(TOPICS)),
                AccessRequest.of(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, 0, "of all topics",
                        partitions(List.of())),
                AccessRequest.of(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, 0, "of all topics, the first page",
                        partitions(List.of()).setResponsePartitionLimit(1)),
                AccessRequest.of(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, 0, "of all topics, a later page",
                        partitions(List.of()).setCursor(new Cursor().setTopicName("p").setPartitionIndex(0))),
                AccessRequest.of(ApiKeys.CREATE_PARTITIONS, 3, "as many as there are", createPartitions()),
                AccessRequest.by(ApiKeys.CREATE_TOPICS, 7, "only validated", sender -> create(sender, true)),
                AccessRequest.of(ApiKeys.DELETE_TOPICS, 5, "that are not there", new DeleteTopicsRequestData()
                        .setTimeoutMs(PATIENCE_MS).setTopicNames(List.of(TestPrincipals.MISSING_TOPIC,
                                TestPrincipals.OTHER_MISSING_TOPIC))),
                AccessRequest.of(ApiKeys.DELETE_TOPICS, 6, "named twice",
                        delete(List.of(named(TOPIC), named(TOPIC)))));
    }

    /** Requests that create or delete topics, each principal its own ones. */
    static List<AccessRequest> changing() {
        return List.of(
                AccessRequest.by(ApiKeys.CREATE_TOPICS, 7, "new ones", sender -> create(sender, false)),
                AccessRequest.by(ApiKeys.DELETE_TOPICS, 6, "by their names", sender -> delete(
                        List.of(named(OLD_TOPIC + sender.principal()), named(OLD_TOPIC + "missing")))),
                AccessRequest.by(ApiKeys.DELETE_TOPICS, 6, "by their ids",
                        sender -> delete(List.of(identified(sender, OLD_TOPIC + "2-" + sender.principal()),
                                identified(sender, "not there")))),
                AccessRequest.by(ApiKeys.METADATA, 12, "of a new topic",
                        sender -> metadata(List.of(NEW_TOPIC + "auto-" + sender.principal()), true)));
    }

    private static MetadataRequestData metadata(List<String> names, boolean create) {
        return new MetadataRequestData().setAllowAutoTopicCreation(create)
                .setTopics(names.stream().map(each -> new MetadataRequestTopic().setName(each)).toList());
    }

    private static MetadataRequestData metadataByIds(AccessRequest.Sender sender) {
        return new MetadataRequestData().setAllowAutoTopicCreation(false).setTopics(TOPICS.stream()
                .map(each -> new MetadataRequestTopic().setName(null).setTopicId(sender.topicId(each)))
                .toList());
    }

    private static DescribeTopicPartitionsRequestData partitions(List<String> names) {
        return new DescribeTopicPartitionsRequestData()
                .setTopics(names.stream().map(each -> new TopicRequest().setName(each)).toList());
    }

    private static CreatePartitionsRequestData createPartitions() {
        CreatePartitionsRequestData request = new CreatePartitionsRequestData().setTimeoutMs(PATIENCE_MS)
                .setValidateOnly(true);
        for (String each : TOPICS)
            request.topics().add(new CreatePartitionsTopic().setName(each).setCount(1).setAssignments(null));
        return request;
    }

    private static CreateTopicsRequestData create(AccessRequest.Sender sender, boolean validateOnly) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(PATIENCE_MS)
                .setValidateOnly(validateOnly);
        for (String each : List.of(NEW_TOPIC + sender.principal(), "foreign-" + sender.principal(), TOPIC,
                OTHER_TOPIC))
            request.topics().add(
                    new CreatableTopic().setName(each).setNumPartitions(1).setReplicationFactor((short) 1));
        return request;
    }

    private static DeleteTopicsRequestData delete(List<DeleteTopicState> topics) {
        return new DeleteTopicsRequestData().setTimeoutMs(PATIENCE_MS).setTopics(topics);
    }

    private static DeleteTopicState named(String name) {
        return new DeleteTopicState().setName(name);
    }

    private static DeleteTopicState identified(AccessRequest.Sender sender, String name) {
        return new DeleteTopicState().setName(null).setTopicId(sender.topicId(name));
    }
}

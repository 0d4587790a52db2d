package io.tidemark.broker.access.records;

import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.TopicNames;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteRecordsResponse;

/** Lists the access rules of all keys about records, except that of Fetch. */
public final class RecordAccessRules {
    private RecordAccessRules() {}

    /** Returns one rule for each key. */
    public static List<AccessRule<?, ?>> all(TopicNames names) {
        return List.of(new ProduceRule(names), listOffsets(), new OffsetForLeaderEpochRule(), deleteRecords(),
                describeProducers());
    }

    private static AccessRule<?, ?> listOffsets() {
        return NamedResourcesRule.topics(ApiKeys.LIST_OFFSETS, AclOperation.DESCRIBE,
                new Requested<>(ListOffsetsRequestData::topics, ListOffsetsTopic::name),
                Answered.list(ListOffsetsResponseData::new, ListOffsetsResponseData::topics,
                        ListOffsetsResponseData::setTopics),
                RecordAccessRules::refused);
    }

    private static ListOffsetsTopicResponse refused(ListOffsetsTopic topic, Errors error) {
        return new ListOffsetsTopicResponse().setName(topic.name()).setPartitions(topic.partitions().stream()
                .map(each -> new ListOffsetsPartitionResponse().setPartitionIndex(each.partitionIndex())
                        .setErrorCode(error.code()))
                .toList());
    }

    private static AccessRule<?, ?> deleteRecords() {
        return NamedResourcesRule.topics(ApiKeys.DELETE_RECORDS, AclOperation.DELETE,
                new Requested<>(DeleteRecordsRequestData::topics, DeleteRecordsTopic::name),
                Answered.collection(DeleteRecordsResponseData::new, DeleteRecordsResponseData::topics),
                RecordAccessRules::refused);
    }

    private static DeleteRecordsTopicResult refused(DeleteRecordsTopic topic, Errors error) {
        DeleteRecordsTopicResult result = new DeleteRecordsTopicResult().setName(topic.name());
        topic.partitions().forEach(each -> result.partitions().add(new DeleteRecordsPartitionResult()
                .setPartitionIndex(each.partitionIndex())
                .setLowWatermark(DeleteRecordsResponse.INVALID_LOW_WATERMARK)
                .setErrorCode(error.code())));
        return result;
    }

    private static AccessRule<?, ?> describeProducers() {
        return NamedResourcesRule.topics(ApiKeys.DESCRIBE_PRODUCERS, AclOperation.READ,
                new Requested<>(DescribeProducersRequestData::topics, TopicRequest::name),
                Answered.list(DescribeProducersResponseData::new, DescribeProducersResponseData::topics,
                        DescribeProducersResponseData::setTopics),
                RecordAccessRules::refused);
    }

    private static TopicResponse refused(TopicRequest topic, Errors error) {
        return new TopicResponse().setName(topic.name()).setPartitions(topic.partitionIndexes().stream()
                .map(each -> new PartitionResponse().setPartitionIndex(each).setErrorCode(error.code())
                        .setErrorMessage(error.message()))
                .toList());
    }
}

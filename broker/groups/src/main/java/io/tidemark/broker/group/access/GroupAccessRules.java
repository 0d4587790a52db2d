package io.tidemark.broker.group.access;

import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.common.access.AccessRight;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Lists the access rules of all keys about groups. */
public final class GroupAccessRules {
    private GroupAccessRules() {}

    /** Returns one rule for each key. */
    public static List<AccessRule<?, ?>> all(TopicNames names) {
        List<AccessRule<?, ?>> rules = new ArrayList<>(ShareGroupAccessRules.all());
        rules.addAll(DescribedGroupsRules.all());
        rules.addAll(List.of(
                RequiredRights.one(ApiKeys.JOIN_GROUP,
                        (JoinGroupRequestData request) -> read(request.groupId())),
                RequiredRights.one(ApiKeys.SYNC_GROUP,
                        (SyncGroupRequestData request) -> read(request.groupId())),
                RequiredRights.one(ApiKeys.HEARTBEAT,
                        (HeartbeatRequestData request) -> read(request.groupId())),
                RequiredRights.one(ApiKeys.LEAVE_GROUP,
                        (LeaveGroupRequestData request) -> read(request.groupId())),
                RequiredRights.only(ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                        (ConsumerGroupHeartbeatRequestData request) -> neededByMember(request.groupId(),
                                request.subscribedTopicNames())),
                RequiredRights.only(ApiKeys.STREAMS_GROUP_HEARTBEAT, GroupAccessRules::neededByStreams),
                RequiredRights.one(ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                        (StreamsGroupTopologyDescriptionUpdateRequestData request) -> read(
                                request.groupId())),
                new DescribeGroupsRule(), new ListGroupsRule(), deleteGroups(), new OffsetFetchRule(names),
                offsetCommit(names), txnOffsetCommit(names), offsetDelete()));
        return rules;
    }

    private static AccessRight read(String group) {
        return new AccessRight(AclOperation.READ, ResourceType.GROUP, group);
    }

    /** A regular expression finds only topics that the client may describe; names must all be of such topics. */
    static List<AccessRight> neededByMember(String group, @Nullable List<String> topics) {
        List<AccessRight> needed = new ArrayList<>();
        needed.add(read(group));
        if (topics != null)
            topics.forEach(
                    each -> needed.add(new AccessRight(AclOperation.DESCRIBE, ResourceType.TOPIC, each)));
        return needed;
    }

    /** A member of a Kafka Streams application needs all topics of the application. */
    private static List<AccessRight> neededByStreams(StreamsGroupHeartbeatRequestData request) {
        List<AccessRight> needed = new ArrayList<>();
        needed.add(read(request.groupId()));
        if (request.topology() != null)
            request.topology().subtopologies().stream()
                    .flatMap(each -> Stream.concat(each.sourceTopics().stream(),
                            Stream.concat(each.repartitionSourceTopics().stream(),
                                    each.stateChangelogTopics().stream()).map(TopicInfo::name)))
                    .distinct()
                    .forEach(each -> needed
                            .add(new AccessRight(AclOperation.DESCRIBE, ResourceType.TOPIC, each)));
        return needed;
    }

    private static AccessRule<?, ?> deleteGroups() {
        return new NamedResourcesRule<>(ApiKeys.DELETE_GROUPS, AclOperation.DELETE, ResourceType.GROUP,
                new Requested<>(DeleteGroupsRequestData::groupsNames, (String group) -> group),
                Answered.collection(DeleteGroupsResponseData::new, DeleteGroupsResponseData::results),
                (group, error) -> new DeletableGroupResult().setGroupId(group).setErrorCode(error.code()));
    }

    // ---- offsets: a right to the group, and one to each topic

    private static AccessRule<?, ?> offsetCommit(TopicNames names) {
        return new RequiredRights<>(ApiKeys.OFFSET_COMMIT, request -> List.of(read(request.groupId())),
                NamedResourcesRule.topics(ApiKeys.OFFSET_COMMIT, AclOperation.READ,
                        new Requested<>(OffsetCommitRequestData::topics,
                                (OffsetCommitRequestTopic each) -> names.of(each.name(), each.topicId())),
                        Answered.list(OffsetCommitResponseData::new, OffsetCommitResponseData::topics,
                                OffsetCommitResponseData::setTopics),
                        GroupAccessRules::refused));
    }

    private static OffsetCommitResponseTopic refused(OffsetCommitRequestTopic topic, Errors error) {
        return new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream().map(each -> new OffsetCommitResponsePartition()
                        .setPartitionIndex(each.partitionIndex()).setErrorCode(error.code())).toList());
    }

    private static AccessRule<?, ?> txnOffsetCommit(TopicNames names) {
        return new RequiredRights<>(ApiKeys.TXN_OFFSET_COMMIT, request -> List.of(
                new AccessRight(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactionalId()),
                read(request.groupId())),
                NamedResourcesRule.topics(ApiKeys.TXN_OFFSET_COMMIT, AclOperation.READ,
                        new Requested<>(TxnOffsetCommitRequestData::topics,
                                (TxnOffsetCommitRequestTopic each) -> names.of(each.name(), each.topicId())),
                        Answered.list(TxnOffsetCommitResponseData::new, TxnOffsetCommitResponseData::topics,
                                TxnOffsetCommitResponseData::setTopics),
                        GroupAccessRules::refused));
    }

    private static TxnOffsetCommitResponseTopic refused(TxnOffsetCommitRequestTopic topic, Errors error) {
        return new TxnOffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream().map(each -> new TxnOffsetCommitResponsePartition()
                        .setPartitionIndex(each.partitionIndex()).setErrorCode(error.code())).toList());
    }

    private static AccessRule<?, ?> offsetDelete() {
        return new RequiredRights<>(ApiKeys.OFFSET_DELETE, request -> List.of(
                new AccessRight(AclOperation.DELETE, ResourceType.GROUP, request.groupId())),
                NamedResourcesRule.topics(ApiKeys.OFFSET_DELETE, AclOperation.READ,
                        new Requested<>(OffsetDeleteRequestData::topics, OffsetDeleteRequestTopic::name),
                        Answered.collection(OffsetDeleteResponseData::new, OffsetDeleteResponseData::topics),
                        GroupAccessRules::refused));
    }

    private static OffsetDeleteResponseTopic refused(OffsetDeleteRequestTopic topic, Errors error) {
        OffsetDeleteResponseTopic result = new OffsetDeleteResponseTopic().setName(topic.name());
        topic.partitions().forEach(each -> result.partitions().add(new OffsetDeleteResponsePartition()
                .setPartitionIndex(each.partitionIndex()).setErrorCode(error.code())));
        return result;
    }
}

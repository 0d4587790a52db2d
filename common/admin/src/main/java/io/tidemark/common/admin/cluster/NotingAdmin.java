package io.tidemark.common.admin.cluster;

import io.tidemark.common.access.ApiOperations;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AddRaftVoterOptions;
import org.apache.kafka.clients.admin.AddRaftVoterResult;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.clients.admin.AlterClientQuotasResult;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.AlterConfigsResult;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsResult;
import org.apache.kafka.clients.admin.AlterShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.AlterShareGroupOffsetsResult;
import org.apache.kafka.clients.admin.AlterUserScramCredentialsOptions;
import org.apache.kafka.clients.admin.AlterUserScramCredentialsResult;
import org.apache.kafka.clients.admin.CreateAclsOptions;
import org.apache.kafka.clients.admin.CreateAclsResult;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreatePartitionsResult;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DeleteAclsOptions;
import org.apache.kafka.clients.admin.DeleteAclsResult;
import org.apache.kafka.clients.admin.DeleteConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.DeleteConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.DeleteConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DeleteConsumerGroupsResult;
import org.apache.kafka.clients.admin.DeleteRecordsOptions;
import org.apache.kafka.clients.admin.DeleteRecordsResult;
import org.apache.kafka.clients.admin.DeleteShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.DeleteShareGroupOffsetsResult;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.DeleteTopicsResult;
import org.apache.kafka.clients.admin.DescribeClassicGroupsOptions;
import org.apache.kafka.clients.admin.DescribeClassicGroupsResult;
import org.apache.kafka.clients.admin.DescribeClientQuotasOptions;
import org.apache.kafka.clients.admin.DescribeClientQuotasResult;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsResult;
import org.apache.kafka.clients.admin.DescribeShareGroupsOptions;
import org.apache.kafka.clients.admin.DescribeShareGroupsResult;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsResult;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.ElectLeadersOptions;
import org.apache.kafka.clients.admin.ElectLeadersResult;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.ListConfigResourcesResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupResult;
import org.apache.kafka.clients.admin.RemoveRaftVoterOptions;
import org.apache.kafka.clients.admin.RemoveRaftVoterResult;
import org.apache.kafka.clients.admin.UnregisterBrokerOptions;
import org.apache.kafka.clients.admin.UnregisterBrokerResult;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.admin.UpdateFeaturesResult;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicCollection.TopicNameCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.jspecify.annotations.Nullable;

/** An admin client that notes the right that each request needs, before it sends the request. */
final class NotingAdmin extends ForwardingAdmin {
    private final RequestedRight requested;

    NotingAdmin(Map<String, Object> settings, RequestedRight requested) {
        super(settings);
        this.requested = requested;
    }

    private void note(ApiKeys key, Supplier<? extends Collection<String>> resources) {
        requested.note(ApiOperations.of(key), resources);
    }

    private static <T> Set<String> names(Collection<T> all, Function<T, String> name) {
        return all.stream().map(name).collect(Collectors.toSet());
    }

    private static Set<String> topics(Map<TopicPartition, ?> partitions) {
        return names(partitions.keySet(), TopicPartition::topic);
    }

    private static Collection<String> names(TopicCollection topics) {
        return topics instanceof TopicNameCollection named ? named.topicNames() : List.of();
    }

    @Override
    public CreateTopicsResult createTopics(Collection<NewTopic> topics, CreateTopicsOptions options) {
        note(ApiKeys.CREATE_TOPICS, () -> names(topics, NewTopic::name));
        return super.createTopics(topics, options);
    }

    @Override
    public DeleteTopicsResult deleteTopics(TopicCollection topics, DeleteTopicsOptions options) {
        note(ApiKeys.DELETE_TOPICS, () -> names(topics));
        return super.deleteTopics(topics, options);
    }

    @Override
    public DescribeTopicsResult describeTopics(TopicCollection topics, DescribeTopicsOptions options) {
        note(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, () -> names(topics));
        return super.describeTopics(topics, options);
    }

    @Override
    public CreatePartitionsResult createPartitions(Map<String, NewPartitions> topics,
            CreatePartitionsOptions options) {
        note(ApiKeys.CREATE_PARTITIONS, topics::keySet);
        return super.createPartitions(topics, options);
    }

    @Override
    public DeleteRecordsResult deleteRecords(Map<TopicPartition, RecordsToDelete> partitions,
            DeleteRecordsOptions options) {
        note(ApiKeys.DELETE_RECORDS, () -> topics(partitions));
        return super.deleteRecords(partitions, options);
    }

    @Override
    public ListOffsetsResult listOffsets(Map<TopicPartition, OffsetSpec> partitions,
            ListOffsetsOptions options) {
        note(ApiKeys.LIST_OFFSETS, () -> topics(partitions));
        return super.listOffsets(partitions, options);
    }

    @Override
    public DescribeConfigsResult describeConfigs(Collection<ConfigResource> resources,
            DescribeConfigsOptions options) {
        note(ApiKeys.DESCRIBE_CONFIGS, () -> names(resources, ConfigResource::name));
        return super.describeConfigs(resources, options);
    }

    @Override
    public AlterConfigsResult incrementalAlterConfigs(Map<ConfigResource, Collection<AlterConfigOp>> configs,
            AlterConfigsOptions options) {
        note(ApiKeys.INCREMENTAL_ALTER_CONFIGS, () -> names(configs.keySet(), ConfigResource::name));
        return super.incrementalAlterConfigs(configs, options);
    }

    @Override
    public ListConfigResourcesResult listConfigResources(Set<ConfigResource.Type> types,
            ListConfigResourcesOptions options) {
        note(ApiKeys.LIST_CONFIG_RESOURCES, List::of);
        return super.listConfigResources(types, options);
    }

    @Override
    public DescribeClientQuotasResult describeClientQuotas(ClientQuotaFilter filter,
            DescribeClientQuotasOptions options) {
        note(ApiKeys.DESCRIBE_CLIENT_QUOTAS, List::of);
        return super.describeClientQuotas(filter, options);
    }

    @Override
    public AlterClientQuotasResult alterClientQuotas(Collection<ClientQuotaAlteration> quotas,
            AlterClientQuotasOptions options) {
        note(ApiKeys.ALTER_CLIENT_QUOTAS, List::of);
        return super.alterClientQuotas(quotas, options);
    }

    @Override
    public AlterUserScramCredentialsResult alterUserScramCredentials(
            List<UserScramCredentialAlteration> users, AlterUserScramCredentialsOptions options) {
        note(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, List::of);
        return super.alterUserScramCredentials(users, options);
    }

    @Override
    public CreateAclsResult createAcls(Collection<AclBinding> acls, CreateAclsOptions options) {
        note(ApiKeys.CREATE_ACLS, List::of);
        return super.createAcls(acls, options);
    }

    @Override
    public DeleteAclsResult deleteAcls(Collection<AclBindingFilter> filters, DeleteAclsOptions options) {
        note(ApiKeys.DELETE_ACLS, List::of);
        return super.deleteAcls(filters, options);
    }

    @Override
    public ElectLeadersResult electLeaders(ElectionType type, @Nullable Set<TopicPartition> partitions,
            ElectLeadersOptions options) {
        note(ApiKeys.ELECT_LEADERS, List::of);
        return super.electLeaders(type, partitions, options);
    }

    @Override
    public AlterPartitionReassignmentsResult alterPartitionReassignments(
            Map<TopicPartition, Optional<NewPartitionReassignment>> partitions,
            AlterPartitionReassignmentsOptions options) {
        note(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, List::of);
        return super.alterPartitionReassignments(partitions, options);
    }

    @Override
    public AddRaftVoterResult addRaftVoter(int voter, Uuid directory, Set<RaftVoterEndpoint> endpoints,
            AddRaftVoterOptions options) {
        note(ApiKeys.ADD_RAFT_VOTER, List::of);
        return super.addRaftVoter(voter, directory, endpoints, options);
    }

    @Override
    public RemoveRaftVoterResult removeRaftVoter(int voter, Uuid directory, RemoveRaftVoterOptions options) {
        note(ApiKeys.REMOVE_RAFT_VOTER, List::of);
        return super.removeRaftVoter(voter, directory, options);
    }

    @Override
    public UpdateFeaturesResult updateFeatures(Map<String, FeatureUpdate> updates,
            UpdateFeaturesOptions options) {
        note(ApiKeys.UPDATE_FEATURES, List::of);
        return super.updateFeatures(updates, options);
    }

    @Override
    public UnregisterBrokerResult unregisterBroker(int broker, UnregisterBrokerOptions options) {
        note(ApiKeys.UNREGISTER_BROKER, List::of);
        return super.unregisterBroker(broker, options);
    }

    @Override
    public DescribeConsumerGroupsResult describeConsumerGroups(Collection<String> groups,
            DescribeConsumerGroupsOptions options) {
        note(ApiKeys.CONSUMER_GROUP_DESCRIBE, () -> groups);
        return super.describeConsumerGroups(groups, options);
    }

    @Override
    public ListConsumerGroupOffsetsResult listConsumerGroupOffsets(
            Map<String, ListConsumerGroupOffsetsSpec> groups, ListConsumerGroupOffsetsOptions options) {
        note(ApiKeys.OFFSET_FETCH, groups::keySet);
        return super.listConsumerGroupOffsets(groups, options);
    }

    @Override
    public AlterConsumerGroupOffsetsResult alterConsumerGroupOffsets(String group,
            Map<TopicPartition, OffsetAndMetadata> offsets, AlterConsumerGroupOffsetsOptions options) {
        note(ApiKeys.OFFSET_COMMIT, () -> List.of(group));
        return super.alterConsumerGroupOffsets(group, offsets, options);
    }

    @Override
    public RemoveMembersFromConsumerGroupResult removeMembersFromConsumerGroup(String group,
            RemoveMembersFromConsumerGroupOptions options) {
        note(ApiKeys.LEAVE_GROUP, () -> List.of(group));
        return super.removeMembersFromConsumerGroup(group, options);
    }

    @Override
    public DeleteConsumerGroupsResult deleteConsumerGroups(Collection<String> groups,
            DeleteConsumerGroupsOptions options) {
        note(ApiKeys.DELETE_GROUPS, () -> groups);
        return super.deleteConsumerGroups(groups, options);
    }

    @Override
    public DeleteConsumerGroupOffsetsResult deleteConsumerGroupOffsets(String group,
            Set<TopicPartition> partitions, DeleteConsumerGroupOffsetsOptions options) {
        note(ApiKeys.OFFSET_DELETE, () -> List.of(group));
        return super.deleteConsumerGroupOffsets(group, partitions, options);
    }

    @Override
    public DescribeClassicGroupsResult describeClassicGroups(Collection<String> groups,
            DescribeClassicGroupsOptions options) {
        note(ApiKeys.DESCRIBE_GROUPS, () -> groups);
        return super.describeClassicGroups(groups, options);
    }

    @Override
    public DescribeShareGroupsResult describeShareGroups(Collection<String> groups,
            DescribeShareGroupsOptions options) {
        note(ApiKeys.SHARE_GROUP_DESCRIBE, () -> groups);
        return super.describeShareGroups(groups, options);
    }

    @Override
    public DescribeStreamsGroupsResult describeStreamsGroups(Collection<String> groups,
            DescribeStreamsGroupsOptions options) {
        note(ApiKeys.STREAMS_GROUP_DESCRIBE, () -> groups);
        return super.describeStreamsGroups(groups, options);
    }

    @Override
    public ListShareGroupOffsetsResult listShareGroupOffsets(Map<String, ListShareGroupOffsetsSpec> groups,
            ListShareGroupOffsetsOptions options) {
        note(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, groups::keySet);
        return super.listShareGroupOffsets(groups, options);
    }

    @Override
    public AlterShareGroupOffsetsResult alterShareGroupOffsets(String group,
            Map<TopicPartition, Long> offsets, AlterShareGroupOffsetsOptions options) {
        note(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, () -> List.of(group));
        return super.alterShareGroupOffsets(group, offsets, options);
    }

    @Override
    public DeleteShareGroupOffsetsResult deleteShareGroupOffsets(String group, Set<String> topics,
            DeleteShareGroupOffsetsOptions options) {
        note(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, () -> List.of(group));
        return super.deleteShareGroupOffsets(group, topics, options);
    }
}

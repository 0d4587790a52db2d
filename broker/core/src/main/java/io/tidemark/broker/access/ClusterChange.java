package io.tidemark.broker.access;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.BrokerLink;
import io.tidemark.common.access.StandardAcl;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Describes what requests change in the cluster, for the audit log: one text for each change, however many a request
 * has. The values of configs and credentials are left out, since they may be secret.
 */
final class ClusterChange {
    /** The keys that change the cluster, not only records or a group's progress. */
    static final Set<ApiKeys> KEYS = Collections.unmodifiableSet(EnumSet.of(ApiKeys.CREATE_TOPICS,
            ApiKeys.CREATE_PARTITIONS, ApiKeys.DELETE_TOPICS, ApiKeys.DELETE_RECORDS,
            ApiKeys.ALTER_PARTITION_REASSIGNMENTS, ApiKeys.ELECT_LEADERS, ApiKeys.WRITE_TXN_MARKERS,
            ApiKeys.DELETE_GROUPS, ApiKeys.OFFSET_DELETE, ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
            ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
            ApiKeys.ALTER_CONFIGS, ApiKeys.INCREMENTAL_ALTER_CONFIGS, ApiKeys.ALTER_CLIENT_QUOTAS,
            ApiKeys.UPDATE_FEATURES, ApiKeys.CREATE_ACLS, ApiKeys.DELETE_ACLS,
            ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, ApiKeys.CREATE_DELEGATION_TOKEN,
            ApiKeys.RENEW_DELEGATION_TOKEN, ApiKeys.EXPIRE_DELEGATION_TOKEN,
            ApiKeys.ALTER_REPLICA_LOG_DIRS, ApiKeys.ADD_RAFT_VOTER, ApiKeys.REMOVE_RAFT_VOTER,
            ApiKeys.UNREGISTER_BROKER));

    private ClusterChange() {}

    /** Returns whether a broker ends transactions, which is its routine work; operators abort them by the same key. */
    static boolean isRoutine(ApiRequest<?> request, ClientAccess access) {
        return request.body() instanceof WriteTxnMarkersRequestData
                && BrokerLink.CLIENT_ID.equals(request.clientId())
                && access.quietly().mayOnCluster(AclOperation.CLUSTER_ACTION);
    }

    /** Returns what a request of one of these keys changes; nothing if it only checks whether it could. */
    static Stream<String> describe(ApiMessage request) {
        return Stream.of(ofTopics(request), ofPartitions(request), ofGroups(request), ofSettings(request),
                ofUsers(request), ofNodes(request)).flatMap(changes -> changes);
    }

    private static Stream<String> ofTopics(ApiMessage request) {
        return switch (request) {
            case CreateTopicsRequestData it when !it.validateOnly() ->
                it.topics().stream().map(CreatableTopic::name);
            case CreatePartitionsRequestData it when !it.validateOnly() ->
                it.topics().stream().map(each -> each.name() + " to " + each.count());
            case DeleteTopicsRequestData it -> Stream.concat(it.topicNames().stream(), it.topics().stream()
                    .map(each -> each.name() == null ? each.topicId().toString() : each.name()));
            default -> Stream.empty();
        };
    }

    private static Stream<String> ofPartitions(ApiMessage request) {
        return switch (request) {
            case DeleteRecordsRequestData it -> it.topics().stream().map(topic -> topic.name() + " " + list(
                    topic.partitions(), each -> each.partitionIndex() + " before offset " + each.offset()));
            case AlterPartitionReassignmentsRequestData it -> it.topics().stream()
                    .map(topic -> topic.name() + " " + list(topic.partitions(), each -> each.partitionIndex()
                            + (each.replicas() == null ? " cancelled" : " to " + each.replicas())));
            case ElectLeadersRequestData it -> elections(it);
            case WriteTxnMarkersRequestData it -> it.markers().stream()
                    .map(marker -> "%s the transaction of producer %d in %s".formatted(
                            marker.transactionResult() ? "commits" : "aborts", marker.producerId(),
                            list(marker.topics(), each -> each.name() + " " + each.partitionIndexes())));
            default -> Stream.empty();
        };
    }

    private static Stream<String> elections(ElectLeadersRequestData request) {
        String kind = request.electionType() == ElectionType.UNCLEAN.value ? " (unclean)" : "";
        return request.topicPartitions() == null ? Stream.of("for all partitions" + kind)
                : request.topicPartitions().stream()
                        .map(each -> each.topic() + " " + each.partitions() + kind);
    }

    private static Stream<String> ofGroups(ApiMessage request) {
        return switch (request) {
            case DeleteGroupsRequestData it -> it.groupsNames().stream();
            case OffsetDeleteRequestData it ->
                inGroup(it.groupId(), list(it.topics(), OffsetDeleteRequestTopic::name));
            case AlterShareGroupOffsetsRequestData it -> inGroup(it.groupId(),
                    list(it.topics(), topic -> topic.topicName() + " " + list(topic.partitions(),
                            each -> each.partitionIndex() + " to offset " + each.startOffset())));
            case DeleteShareGroupOffsetsRequestData it ->
                inGroup(it.groupId(), list(it.topics(), DeleteShareGroupOffsetsRequestTopic::topicName));
            default -> Stream.empty();
        };
    }

    /** One text for all topics, so that a small request cannot repeat a long group id in the log. */
    private static Stream<String> inGroup(String group, List<String> topics) {
        return Stream.of("group " + group + ", " + String.join(", ", topics));
    }

    private static Stream<String> ofSettings(ApiMessage request) {
        return switch (request) {
            case AlterConfigsRequestData it when !it.validateOnly() -> it.resources().stream()
                    .map(each -> config(each.resourceType(), each.resourceName(),
                            list(each.configs(), AlterConfigsRequestData.AlterableConfig::name)));
            case IncrementalAlterConfigsRequestData it when !it.validateOnly() -> it.resources().stream()
                    .map(each -> config(each.resourceType(), each.resourceName(),
                            list(each.configs(), ClusterChange::operation)));
            case AlterClientQuotasRequestData it when !it.validateOnly() ->
                it.entries().stream().map(ClusterChange::quota);
            case UpdateFeaturesRequestData it when !it.validateOnly() ->
                it.featureUpdates().stream().map(each -> each.feature() + "=" + each.maxVersionLevel());
            default -> Stream.empty();
        };
    }

    private static String config(byte type, String name, List<String> keys) {
        return ConfigResource.Type.forId(type) + " '" + name + "' " + keys;
    }

    private static String operation(IncrementalAlterConfigsRequestData.AlterableConfig config) {
        return config.name() + (config.configOperation() == OpType.DELETE.id() ? " removed" : "");
    }

    private static String quota(AlterClientQuotasRequestData.EntryData entry) {
        return list(entry.entity(), each -> each.entityType() + "=" + each.entityName()) + " "
                + list(entry.ops(), each -> each.key() + (each.remove() ? " removed" : "=" + each.value()));
    }

    private static Stream<String> ofUsers(ApiMessage request) {
        return switch (request) {
            case CreateAclsRequestData it ->
                it.creations().stream().map(each -> StandardAcl.of(each).toString());
            case DeleteAclsRequestData it -> it.filters().stream().map(ClusterChange::acls);
            case AlterUserScramCredentialsRequestData it ->
                Stream.concat(it.upsertions().stream().map(each -> "sets " + each.name()),
                        it.deletions().stream().map(each -> "removes " + each.name()));
            default -> Stream.empty();
        };
    }

    private static String acls(DeleteAclsFilter filter) {
        return new StandardAcl(filter.resourceTypeFilter(), anyIfNull(filter.resourceNameFilter()),
                filter.patternTypeFilter(), anyIfNull(filter.principalFilter()),
                anyIfNull(filter.hostFilter()), filter.operation(), filter.permissionType()).toString();
    }

    private static String anyIfNull(@Nullable String text) {
        return text == null ? "ANY" : text;
    }

    private static Stream<String> ofNodes(ApiMessage request) {
        return switch (request) {
            case AlterReplicaLogDirsRequestData it -> it.dirs().stream().map(each -> each.path() + " for "
                    + list(each.topics(), topic -> topic.name() + " " + topic.partitions()));
            case AddRaftVoterRequestData it -> Stream.of("node " + it.voterId());
            case RemoveRaftVoterRequestData it -> Stream.of("node " + it.voterId());
            case UnregisterBrokerRequestData it -> Stream.of("broker " + it.brokerId());
            default -> Stream.empty();
        };
    }

    private static <T> List<String> list(Collection<T> all, Function<T, String> describe) {
        return all.stream().map(describe).toList();
    }
}

package io.tidemark.broker.access;

import io.tidemark.broker.api.AuditRule;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterControllerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * The audit rule of the requests that the active controller carries out. The values of configs and credentials are left
 * out, since they may be secret.
 */
public final class ForwardedChange<Q extends ApiMessage> implements AuditRule<Q> {

    @Override
    public Stream<String> requested(Q request) {
        return Stream.of(ofTopics(request), ofPartitions(request), ofSettings(request), ofUsers(request),
                ofNodes(request)).flatMap(changes -> changes);
    }

    @Override
    public Stream<String> completed(Q request, ApiMessage response, ClusterImage before) {
        return ChangeResult.describe(request, response, before);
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
            case AlterPartitionReassignmentsRequestData it -> it.topics().stream()
                    .map(topic -> topic.name() + " "
                            + AuditRule.list(topic.partitions(), each -> each.partitionIndex()
                                    + (each.replicas() == null ? " cancelled" : " to " + each.replicas())));
            case ElectLeadersRequestData it -> elections(it);
            default -> Stream.empty();
        };
    }

    private static Stream<String> elections(ElectLeadersRequestData request) {
        String kind = request.electionType() == ElectionType.UNCLEAN.value ? " (unclean)" : "";
        return request.topicPartitions() == null ? Stream.of("for all partitions" + kind)
                : request.topicPartitions().stream()
                        .map(each -> each.topic() + " " + each.partitions() + kind);
    }

    private static Stream<String> ofSettings(ApiMessage request) {
        return switch (request) {
            case AlterConfigsRequestData it when !it.validateOnly() -> it.resources().stream()
                    .map(each -> config(each.resourceType(), each.resourceName(),
                            AuditRule.list(each.configs(), AlterConfigsRequestData.AlterableConfig::name)));
            case IncrementalAlterConfigsRequestData it when !it.validateOnly() -> it.resources().stream()
                    .map(each -> config(each.resourceType(), each.resourceName(),
                            AuditRule.list(each.configs(), ForwardedChange::operation)));
            case AlterClientQuotasRequestData it when !it.validateOnly() ->
                it.entries().stream().map(ForwardedChange::quota);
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
        return AuditRule.list(entry.entity(), each -> each.entityType() + "=" + each.entityName()) + " "
                + AuditRule.list(entry.ops(),
                        each -> each.key() + (each.remove() ? " removed" : "=" + each.value()));
    }

    private static Stream<String> ofUsers(ApiMessage request) {
        return switch (request) {
            case CreateAclsRequestData it ->
                it.creations().stream().map(each -> StandardAcl.of(each).toString());
            case DeleteAclsRequestData it -> it.filters().stream().map(ForwardedChange::acls);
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
            case AddRaftVoterRequestData it -> Stream.of("node " + it.voterId());
            case RemoveRaftVoterRequestData it -> Stream.of("node " + it.voterId());
            case UnregisterBrokerRequestData it -> Stream.of("broker " + it.brokerId());
            case UnregisterControllerRequestData it -> Stream.of("controller " + it.controllerId());
            default -> Stream.empty();
        };
    }
}

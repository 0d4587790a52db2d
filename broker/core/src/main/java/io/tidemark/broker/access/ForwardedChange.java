package io.tidemark.broker.access;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuotaEntity;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * The audit rule of the requests that the active controller carries out. The values of configs and credentials are left
 * out, since they may be secret.
 */
public final class ForwardedChange<Q extends ApiMessage> implements AuditRule<Q> {

    @Override
    public Stream<AuditDraft> requested(Q request) {
        return Stream.of(ofTopics(request), ofPartitions(request), ofSettings(request), ofUsers(request),
                ofNodes(request)).flatMap(changes -> changes);
    }

    @Override
    public Stream<AuditDraft> completed(Q request, ApiMessage response, ClusterImage before) {
        return ChangeResult.describe(request, response, before).map(AuditDraft::inMetadata);
    }

    private static AuditDraft change(AuditResource resource, String summary) {
        return AuditDraft.change(resource, summary).inMetadata();
    }

    private static AuditDraft ofTopic(String name, String rest) {
        return change(AuditResource.topic(name), name + rest);
    }

    private static Stream<AuditDraft> ofTopics(ApiMessage request) {
        return switch (request) {
            case CreateTopicsRequestData it when !it.validateOnly() ->
                it.topics().stream().map(each -> ofTopic(each.name(), ""));
            case CreatePartitionsRequestData it when !it.validateOnly() ->
                it.topics().stream().map(each -> ofTopic(each.name(), " to " + each.count()));
            case DeleteTopicsRequestData it -> Stream.concat(it.topicNames().stream(), it.topics().stream()
                    .map(each -> each.name() == null ? each.topicId().toString() : each.name()))
                    .map(each -> ofTopic(each, ""));
            default -> Stream.empty();
        };
    }

    private static Stream<AuditDraft> ofPartitions(ApiMessage request) {
        return switch (request) {
            case AlterPartitionReassignmentsRequestData it -> it.topics().stream()
                    .map(topic -> ofTopic(topic.name(), " "
                            + AuditRule.list(topic.partitions(), each -> each.partitionIndex()
                                    + (each.replicas() == null ? " cancelled" : " to " + each.replicas()))));
            case ElectLeadersRequestData it -> elections(it);
            default -> Stream.empty();
        };
    }

    private static Stream<AuditDraft> elections(ElectLeadersRequestData request) {
        String kind = request.electionType() == ElectionType.UNCLEAN.value ? " (unclean)" : "";
        return request.topicPartitions() == null
                ? Stream.of(change(AuditResource.CLUSTER, "for all partitions" + kind))
                : request.topicPartitions().stream()
                        .map(each -> ofTopic(each.topic(), " " + each.partitions() + kind));
    }

    private static Stream<AuditDraft> ofSettings(ApiMessage request) {
        return switch (request) {
            case AlterConfigsRequestData it when !it.validateOnly() -> it.resources().stream()
                    .map(each -> config(each.resourceType(), each.resourceName(),
                            AuditRule.list(each.configs(), AlterConfigsRequestData.AlterableConfig::name)));
            case IncrementalAlterConfigsRequestData it when !it.validateOnly() ->
                it.resources().stream().map(ForwardedChange::configs);
            case AlterClientQuotasRequestData it when !it.validateOnly() ->
                it.entries().stream().map(entry -> change(quotaOf(entry.entity().stream()
                        .map(each -> new QuotaEntity.Part(each.entityType(), each.entityName()))),
                        quota(entry)));
            case UpdateFeaturesRequestData it when !it.validateOnly() ->
                it.featureUpdates().stream().map(each -> change(AuditResource.feature(each.feature()),
                        each.feature() + "=" + each.maxVersionLevel()));
            default -> Stream.empty();
        };
    }

    static AuditResource resource(byte configType, String name) {
        return AuditResource.of(ConfigResource.Type.forId(configType), name);
    }

    /** Names an entity as {@link QuotaEntity} does, but also an invalid one. */
    static AuditResource quotaOf(Stream<QuotaEntity.Part> entity) {
        return AuditResource
                .quota(entity.sorted().map(QuotaEntity.Part::toString).collect(Collectors.joining(", ")));
    }

    /** The levels of loggers are no secrets, and not in the metadata. */
    private static AuditDraft configs(IncrementalAlterConfigsRequestData.AlterConfigsResource resource) {
        AuditDraft draft = config(resource.resourceType(), resource.resourceName(),
                AuditRule.list(resource.configs(), ForwardedChange::operation));
        if (resource.resourceType() != ConfigResource.Type.BROKER_LOGGER.id())
            return draft;
        return new AuditDraft(draft.entry(), false).withValues(Map.of(),
                resource.configs().stream().filter(each -> each.value() != null)
                        .collect(Collectors.toMap(each -> each.name(), each -> each.value(),
                                (_, later) -> later)));
    }

    private static AuditDraft config(byte type, String name, List<String> keys) {
        return change(resource(type, name), ConfigResource.Type.forId(type) + " '" + name + "' " + keys);
    }

    private static String operation(IncrementalAlterConfigsRequestData.AlterableConfig config) {
        return config.name() + (config.configOperation() == OpType.DELETE.id() ? " removed" : "");
    }

    private static String quota(AlterClientQuotasRequestData.EntryData entry) {
        return AuditRule.list(entry.entity(), each -> each.entityType() + "=" + each.entityName()) + " "
                + AuditRule.list(entry.ops(),
                        each -> each.key() + (each.remove() ? " removed" : "=" + each.value()));
    }

    private static Stream<AuditDraft> ofUsers(ApiMessage request) {
        return switch (request) {
            case CreateAclsRequestData it -> it.creations().stream().map(StandardAcl::of)
                    .map(each -> acl(each, "").withValues(Map.of(), each.properties()));
            case DeleteAclsRequestData it -> it.filters().stream().map(each -> acl(filter(each), ""));
            case AlterUserScramCredentialsRequestData it -> Stream.concat(
                    it.upsertions().stream()
                            .map(each -> change(AuditResource.user(each.name()), "sets " + each.name())),
                    it.deletions().stream()
                            .map(each -> change(AuditResource.user(each.name()), "removes " + each.name())));
            default -> Stream.empty();
        };
    }

    static AuditDraft acl(StandardAcl acl, String prefix) {
        return change(AuditResource.of(ResourceType.fromCode(acl.resourceType()), acl.resourceName()),
                prefix + acl);
    }

    private static StandardAcl filter(DeleteAclsFilter filter) {
        return new StandardAcl(filter.resourceTypeFilter(), anyIfNull(filter.resourceNameFilter()),
                filter.patternTypeFilter(), anyIfNull(filter.principalFilter()),
                anyIfNull(filter.hostFilter()), filter.operation(), filter.permissionType());
    }

    private static String anyIfNull(@Nullable String text) {
        return text == null ? "ANY" : text;
    }

    /** The controller commits only that it has accepted such a request, so the trail needs its outcome from here. */
    private static Stream<AuditDraft> ofNodes(ApiMessage request) {
        return switch (request) {
            case AddRaftVoterRequestData it -> ofController(it.voterId(), "node ");
            case RemoveRaftVoterRequestData it -> ofController(it.voterId(), "node ");
            case UnregisterBrokerRequestData it ->
                Stream.of(AuditDraft.change(AuditResource.broker(it.brokerId()), "broker " + it.brokerId()));
            case UnregisterControllerRequestData it -> ofController(it.controllerId(), "controller ");
            default -> Stream.empty();
        };
    }

    private static Stream<AuditDraft> ofController(int id, String noun) {
        return Stream.of(AuditDraft.change(AuditResource.controller(id), noun + id));
    }
}

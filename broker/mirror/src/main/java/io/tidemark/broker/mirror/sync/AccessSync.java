package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.access.AclValidation;
import io.tidemark.common.access.BrokerAuthorizers;
import io.tidemark.common.access.CopiedAclIds;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.ClientQuotaChanged;
import io.tidemark.common.metadata.record.QuotaEntityPart;
import io.tidemark.common.mirror.SourceAcls;
import io.tidemark.common.mirror.SourceMetadata;
import io.tidemark.common.mirror.SourceQuotas;
import io.tidemark.controller.decision.mirror.CopiedAcls;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData.AclDescription;
import org.apache.kafka.common.message.DescribeAclsResponseData.DescribeAclsResource;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.resource.ResourceType;

/** The part of a round that copies ACLs and quotas. */
record AccessSync(SyncRound round) {
    private static final String ALLOW_EVERYONE = SecurityKeys.ALLOW_EVERYONE_IF_NO_ACL_FOUND.name();
    private static final int QUOTAS_PER_CHANGE = 1_000;

    /** Throws unless the source's ACLs are here afterwards, and all brokers agree on whether they apply. */
    void copyAcls() {
        DescribeAclsResponseData response = round.source().anyBroker().call(
                new DescribeAclsRequest.Builder(AclBindingFilter.ANY).build().data(),
                DescribeAclsResponseData.class);
        Optional<AccessSettings> here = AccessSettings.of(round.here().config());
        if (response.errorCode() == Errors.SECURITY_DISABLED.code()) {
            if (here.isPresent())
                round.findings().note("acl", "",
                        "The source has no authorizer, but this cluster has: its clients need ACLs here.");
            return;
        }
        SyncFailure.requireSuccess(response.errorCode(), "ACLs, without which no topic is created",
                "Describe");
        Set<AclAdded> acls = new LinkedHashSet<>();
        response.resources()
                .forEach(resource -> resource.acls().forEach(each -> acls.add(acl(resource, each))));
        round.report().setAclCount(acls.size());
        if (!acls.isEmpty())
            requireAuthorizer();
        boolean allowsWithoutAcl = here.isPresent() && here.get().allowsWithoutAcl();
        if (allowsWithoutAcl)
            compareAllowEveryone();
        acls.removeIf(this::isOmitted);
        apply(acls, allowsWithoutAcl);
        listOwnAcls(acls);
        if (!acls.isEmpty())
            BrokerAuthorizers.missingOnSome(round.here().image()).ifPresent(why -> {
                throw new SyncFailure("No topic is created. " + why);
            });
    }

    private void apply(Set<AclAdded> source, boolean allowsWithoutAcl) {
        ClusterImage image = round.here().image();
        String mirror = round.source().mirror().getName();
        Map<ResourceType, NavigableSet<String>> names = new EnumMap<>(ResourceType.class);
        Set<AclAdded> confined = new AclConfinement(image, round.source().mirror(), round.metadata(),
                type -> names.computeIfAbsent(type, this::readNames)).confine(source, round.findings());
        Set<AclAdded> acls = new DetachedTopics(image, mirror, round.metadata()).wantedAcls(confined,
                CopiedAcls.copiedBy(image, mirror), allowsWithoutAcl, round.findings());
        if (differs(acls) && !round
                .apply(SourceMetadata.newBuilder().setAcls(SourceAcls.newBuilder().addAllAcls(acls))))
            throw new SyncFailure("No topic is created while ACLs of the source are missing here.");
    }

    /** Reads the groups or the transactional ids that the source shows; returns none for other types. */
    private NavigableSet<String> readNames(ResourceType type) {
        return round.source().brokerIds().stream().map(round.source()::broker)
                .flatMap(broker -> switch (type) {
                    case GROUP ->
                        broker.listGroups().stream().map(ListGroupsResponseData.ListedGroup::groupId);
                    case TRANSACTIONAL_ID ->
                        broker.listTransactionalIds(new ListTransactionsRequestData()).stream();
                    default -> Stream.<String>empty();
                }).collect(Collectors.toCollection(TreeSet::new));
    }

    private void requireAuthorizer() {
        String authorizer = round.here().config().get(SecurityKeys.AUTHORIZER_CLASS_NAME);
        if (authorizer.isEmpty())
            round.findings().block("acl", "",
                    "The source has ACLs, but this cluster has no authorizer, so every client"
                            + " may read the copies: set authorizer.class.name.");
        else if (!authorizer.equals(SecurityKeys.STANDARD_AUTHORIZER))
            round.findings().block("acl", "", "Copied ACLs have no effect under the plug-in " + authorizer
                    + ": give it the source's rules, and promote with --accept-findings.");
    }

    /** After a reversal these include the rights that were revoked while the other cluster served the clients. */
    private void listOwnAcls(Set<AclAdded> source) {
        Set<StandardAcl> copied = source.stream().map(StandardAcl::of).collect(Collectors.toSet());
        CopiedAclIds.uncopied(round.here().image()).filter(each -> !copied.contains(each))
                .forEach(each -> round.findings()
                        .note("acl", each.toString(),
                                "It exists only here; remove it if the source has revoked it."));
    }

    private static AclAdded acl(DescribeAclsResource resource, AclDescription entry) {
        return AclAdded.newBuilder().setResourceType(resource.resourceType())
                .setResourceName(resource.resourceName())
                .setPatternType(resource.patternType()).setPrincipal(entry.principal()).setHost(entry.host())
                .setOperation(entry.operation()).setPermissionType(entry.permissionType()).build();
    }

    /** Lists an invalid ACL that only allows. One that denies goes to the controllers, whose refusal is blocking. */
    private boolean isOmitted(AclAdded acl) {
        Optional<String> problem = AclValidation.refusal(StandardAcl.of(acl))
                .or(() -> AclValidation.problem(StandardAcl.of(acl)))
                .filter(_ -> acl.getPermissionType() == AclPermissionType.ALLOW.code());
        problem.ifPresent(
                why -> round.findings().note("acl", StandardAcl.of(acl).toString(), "Not copied: " + why));
        return problem.isPresent();
    }

    private boolean differs(Set<AclAdded> source) {
        return !CopiedAcls.isCurrent(round.here().image(), round.source().mirror().getName(),
                source.stream().map(StandardAcl::of).collect(Collectors.toSet()));
    }

    /** Kafka shows whether a broker's file has the key, but hides the value. */
    private void compareAllowEveryone() {
        int id = round.source().brokerIds().getFirst();
        DescribeConfigsRequestData request = new DescribeConfigsRequestData().setResources(List.of(
                new DescribeConfigsResource().setResourceType(ConfigResource.Type.BROKER.id())
                        .setResourceName(Integer.toString(id))
                        .setConfigurationKeys(List.of(ALLOW_EVERYONE))));
        Optional<DescribeConfigsResourceResult> there = round.source().broker(id)
                .call(request, DescribeConfigsResponseData.class).results().stream()
                .flatMap(each -> each.configs().stream()).filter(each -> each.name().equals(ALLOW_EVERYONE))
                .findFirst();
        if (there.isEmpty() || !Boolean.parseBoolean(there.get().value()))
            round.findings().block("acl", ALLOW_EVERYONE,
                    "It is true here, and false or hidden at the source, so"
                            + " resources without ACLs may be open only here: set it to false.");
    }

    /** Sets the source's quotas. None is removed: a copied one cannot be told from one that was set here. */
    void copyQuotas() {
        SourceAdmin.Broker broker = round.source().anyBroker();
        if (!broker.supports(ApiKeys.DESCRIBE_CLIENT_QUOTAS)) {
            round.findings().note("quota", "",
                    "Not copied: the source does not support DescribeClientQuotas.");
            return;
        }
        var response = broker.call(new DescribeClientQuotasRequestData(),
                DescribeClientQuotasResponseData.class);
        SyncFailure.requireSuccess(response.errorCode(), "quotas", "DescribeConfigs");
        Set<ClientQuotaChanged> missing = response.entries().stream().flatMap(AccessSync::quotas)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        round.report().setQuotaCount(missing.size());
        Set<ClientQuotaChanged> keys = missing.stream().map(AccessSync::withoutValue)
                .collect(Collectors.toSet());
        round.here().image().quotas().byEntity().forEach((entity, quotas) -> quotas.forEach((key, quota) -> {
            if (!missing.remove(quota) && !keys.contains(withoutValue(quota)))
                round.findings().note("quota", entity + ": " + key,
                        "It exists only here; removals of quotas are not copied.");
        }));
        missing.stream().gather(Gatherers.windowFixed(QUOTAS_PER_CHANGE)).forEach(
                some -> round.apply(
                        SourceMetadata.newBuilder().setQuotas(SourceQuotas.newBuilder().addAllQuotas(some))));
    }

    private static ClientQuotaChanged withoutValue(ClientQuotaChanged quota) {
        return quota.toBuilder().clearValue().build();
    }

    private static Stream<ClientQuotaChanged> quotas(DescribeClientQuotasResponseData.EntryData entry) {
        List<QuotaEntityPart> entity = entry.entity().stream().map(each -> {
            QuotaEntityPart.Builder part = QuotaEntityPart.newBuilder().setType(each.entityType());
            return (each.entityName() == null ? part : part.setName(each.entityName())).build();
        }).sorted(Comparator.comparing(QuotaEntityPart::getType)).toList();
        return entry.values().stream().map(each -> ClientQuotaChanged.newBuilder().addAllEntity(entity)
                .setKey(each.key()).setValue(each.value()).build());
    }
}

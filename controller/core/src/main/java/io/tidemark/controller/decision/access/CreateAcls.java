package io.tidemark.controller.decision.access;

import io.tidemark.common.access.AclValidation;
import io.tidemark.common.access.BrokerAuthorizers;
import io.tidemark.common.access.CopiedAclIds;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.port.Randomness;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/** Adds ACLs (KIP-140). One that exists already is not added again, which is no error. */
public final class CreateAcls implements Decision<CreateAclsRequestData, CreateAclsResponseData> {
    @Override
    public ControllerResult<CreateAclsResponseData> decide(ClusterImage image, CreateAclsRequestData request,
            DecisionContext context) {
        Set<StandardAcl> existing = similarAcls(image.access(), request);
        Optional<Refusal> unenforced = refuseUnenforced(image);
        Set<Uuid> ids = new HashSet<>();
        BoundedBatch batch = new BoundedBatch();
        CreateAclsResponseData response = new CreateAclsResponseData();
        for (AclCreation creation : request.creations()) {
            StandardAcl standardAcl = StandardAcl.of(creation);
            Optional<Refusal> refusal = refuse(standardAcl).or(() -> unenforced);
            if (refusal.isEmpty() && !existing.contains(standardAcl)) {
                if (batch.add(List.of(added(standardAcl, newId(image.access(), ids, context.randomness())))))
                    existing.add(standardAcl);
                else
                    refusal = Optional.of(BoundedBatch.tooLarge());
            }
            response.results().add(new AclCreationResult()
                    .setErrorCode(refusal.map(Refusal::error).orElse(Errors.NONE).code())
                    .setErrorMessage(refusal.map(Refusal::why).orElse(null)));
        }
        return new ControllerResult<>(batch.records(), response);
    }

    /**
     * Refuses a cluster's first ACL while a broker would ignore it. Afterwards no such broker starts, and the
     * registration that its attempt leaves behind must not delay a Deny.
     */
    private static Optional<Refusal> refuseUnenforced(ClusterImage image) {
        return BrokerAuthorizers.missing(image).filter(_ -> CopiedAclIds.uncopied(image).findAny().isEmpty())
                .map(why -> new Refusal(Errors.SECURITY_DISABLED, why));
    }

    /** Returns the stored ACLs that have the principal and the resource name of a requested one. */
    private static Set<StandardAcl> similarAcls(AccessImage access, CreateAclsRequestData request) {
        return request.creations().stream().map(each -> Map.entry(each.principal(), each.resourceName()))
                .distinct()
                .flatMap(names -> access.acls(names.getKey(), names.getValue()).stream())
                .map(StandardAcl::of).collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns the record that adds an ACL. */
    public static MetadataRecord added(StandardAcl standardAcl, Uuid id) {
        return MetadataRecord.newBuilder()
                .setAclAdded(AclAdded.newBuilder()
                        .setId(UuidValues.of(id))
                        .setResourceType(standardAcl.resourceType())
                        .setResourceName(standardAcl.resourceName())
                        .setPatternType(standardAcl.patternType())
                        .setPrincipal(standardAcl.principal())
                        .setHost(standardAcl.host())
                        .setOperation(standardAcl.operation())
                        .setPermissionType(standardAcl.permissionType()))
                .build();
    }

    /** Returns an unused id. If the randomness repeats itself, the next free one. */
    private static Uuid newId(AccessImage access, Set<Uuid> ids, Randomness randomness) {
        Uuid id = new Uuid(randomness.nextLong(), randomness.nextLong());
        while (Uuid.RESERVED.contains(id) || access.aclsById().containsKey(id) || !ids.add(id))
            id = new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits() + 1);
        return id;
    }

    /** Returns why an ACL is invalid; empty if it is valid. */
    public static Optional<Refusal> refuse(StandardAcl acl) {
        ResourceType type = ResourceType.fromCode(acl.resourceType());
        PatternType pattern = PatternType.fromCode(acl.patternType());
        AclOperation operation = AclOperation.fromCode(acl.operation());
        AclPermissionType permission = AclPermissionType.fromCode(acl.permissionType());
        if (type == ResourceType.UNKNOWN || type == ResourceType.ANY)
            return refused(
                    "An ACL must have a specific resource type, which " + acl.resourceType()
                            + " is not.");
        if (pattern != PatternType.LITERAL && pattern != PatternType.PREFIXED)
            return refused("The pattern type of an ACL must be LITERAL or PREFIXED.");
        if (operation == AclOperation.UNKNOWN || operation == AclOperation.ANY)
            return refused(
                    "An ACL must have one operation, or ALL; " + acl.operation() + " is neither.");
        if (permission != AclPermissionType.ALLOW && permission != AclPermissionType.DENY)
            return refused("The permission type of an ACL must be ALLOW or DENY.");
        if (acl.resourceName().isEmpty())
            return refused("The resource name of an ACL must not be empty.");
        if (type == ResourceType.CLUSTER && !acl.resourceName().equals(Resource.CLUSTER_NAME))
            return refused(
                    "The name of the cluster resource must be " + Resource.CLUSTER_NAME + ".");
        if (acl.principal().indexOf(':') < 1 || acl.host().isEmpty())
            return refused("An ACL needs a principal, such as User:alice, and a host, or * for all hosts.");
        return AclValidation.refusal(acl).flatMap(CreateAcls::refused);
    }

    private static Optional<Refusal> refused(String why) {
        return Optional.of(new Refusal(Errors.INVALID_REQUEST, why));
    }
}

package io.tidemark.controller.decision.access;

import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.AclRemoved;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Removes the ACLs that match the filters (KIP-140, KIP-290). An ACL that matches several filters is in the result of
 * each, and removed once. A filter without a principal or an exact resource name scans all ACLs.
 */
public final class DeleteAcls implements Decision<DeleteAclsRequestData, DeleteAclsResponseData> {
    /** The most filters of a request, since each one may be applied to all ACLs. */
    static final int MAX_FILTERS = 1_000;

    @Override
    public ControllerResult<DeleteAclsResponseData> decide(ClusterImage image, DeleteAclsRequestData request,
            DecisionContext context) {
        BoundedBatch batch = new BoundedBatch();
        Set<UuidValue> removed = new HashSet<>();
        DeleteAclsResponseData response = new DeleteAclsResponseData();
        for (DeleteAclsFilter filter : request.filters()) {
            DeleteAclsFilterResult result = response.filterResults().size() < MAX_FILTERS
                    ? delete(image, filter, removed, batch)
                    : refused(new Refusal(Errors.POLICY_VIOLATION, "One request may have " + MAX_FILTERS
                            + " filters at most: send the rest in another request."));
            response.filterResults().add(result);
        }
        return new ControllerResult<>(batch.records(), response);
    }

    private static DeleteAclsFilterResult delete(ClusterImage image, DeleteAclsFilter wanted,
            Set<UuidValue> removed, BoundedBatch batch) {
        AclBindingFilter filter = filter(wanted);
        if (filter.isUnknown())
            return refused(new Refusal(Errors.INVALID_REQUEST,
                    "The filter has an unknown type, operation or permission."));
        DeleteAclsFilterResult result = new DeleteAclsFilterResult();
        List<MetadataRecord> records = new ArrayList<>();
        for (AclAdded event : candidates(image.access(), wanted)) {
            StandardAcl standardAcl = StandardAcl.of(event);
            if (!filter.matches(standardAcl.toBinding()))
                continue;
            result.matchingAcls().add(matching(standardAcl));
            if (!removed.contains(event.getId()))
                records.add(MetadataRecord.newBuilder()
                        .setAclRemoved(AclRemoved.newBuilder().setId(event.getId())).build());
        }
        if (!batch.add(records))
            return refused(BoundedBatch.tooLarge());
        records.forEach(record -> removed.add(record.getAclRemoved().getId()));
        return result;
    }

    private static Collection<AclAdded> candidates(AccessImage access, DeleteAclsFilter wanted) {
        boolean isExact = wanted.principalFilter() != null && wanted.resourceNameFilter() != null
                && wanted.patternTypeFilter() != PatternType.MATCH.code();
        return isExact ? access.acls(wanted.principalFilter(), wanted.resourceNameFilter()) : access.acls();
    }

    private static AclBindingFilter filter(DeleteAclsFilter wanted) {
        return new AclBindingFilter(
                new ResourcePatternFilter(ResourceType.fromCode(wanted.resourceTypeFilter()),
                        wanted.resourceNameFilter(), PatternType.fromCode(wanted.patternTypeFilter())),
                new AccessControlEntryFilter(wanted.principalFilter(), wanted.hostFilter(),
                        AclOperation.fromCode(wanted.operation()),
                        AclPermissionType.fromCode(wanted.permissionType())));
    }

    private static DeleteAclsMatchingAcl matching(StandardAcl standardAcl) {
        return new DeleteAclsMatchingAcl()
                .setResourceType(standardAcl.resourceType())
                .setResourceName(standardAcl.resourceName())
                .setPatternType(standardAcl.patternType())
                .setPrincipal(standardAcl.principal())
                .setHost(standardAcl.host())
                .setOperation(standardAcl.operation())
                .setPermissionType(standardAcl.permissionType());
    }

    private static DeleteAclsFilterResult refused(Refusal refusal) {
        return new DeleteAclsFilterResult().setErrorCode(refusal.error().code())
                .setErrorMessage(refusal.why());
    }
}

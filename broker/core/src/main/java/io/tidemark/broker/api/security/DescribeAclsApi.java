package io.tidemark.broker.api.security;

import io.tidemark.broker.access.ClusterRight;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclAdded;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData.AclDescription;
import org.apache.kafka.common.message.DescribeAclsResponseData.DescribeAclsResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/**
 * DescribeAcls (key 29), all versions: the ACLs that match a filter (KIP-140, KIP-290), sorted by resource. Without an
 * authorizer SECURITY_DISABLED, as in Kafka.
 */
public final class DescribeAclsApi implements ApiHandler<DescribeAclsRequestData, DescribeAclsResponseData> {
    /** The error message of all requests about ACLs. */
    static final String NO_AUTHORIZER = "No authorizer is configured on the broker.";

    /** The resources that an ACL is for. */
    private record Pattern(byte resourceType, String name, byte patternType) {
        static final Comparator<Pattern> ORDER = Comparator.comparingInt(Pattern::resourceType)
                .thenComparing(Pattern::name).thenComparingInt(Pattern::patternType);
    }

    private final boolean hasAuthorizer;
    private final Supplier<ClusterImage> images;

    public DescribeAclsApi(boolean hasAuthorizer, Supplier<ClusterImage> images) {
        this.hasAuthorizer = hasAuthorizer;
        this.images = images;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_ACLS;
    }

    @Override
    public AccessRule<DescribeAclsRequestData, DescribeAclsResponseData> accessRule() {
        return new ClusterRight<>(AclOperation.DESCRIBE);
    }

    @Override
    public void handle(ApiRequest<DescribeAclsRequestData> request,
            Responder<DescribeAclsResponseData> responder) {
        responder.respond(hasAuthorizer ? describe(images.get(), request.body())
                : refusal(Errors.SECURITY_DISABLED, NO_AUTHORIZER));
    }

    private static DescribeAclsResponseData refusal(Errors error, String why) {
        return new DescribeAclsResponseData().setErrorCode(error.code()).setErrorMessage(why);
    }

    static DescribeAclsResponseData describe(ClusterImage image, DescribeAclsRequestData request) {
        AclBindingFilter filter = filter(request);
        if (filter.isUnknown())
            return refusal(Errors.INVALID_REQUEST,
                    "The filter has an unknown type, operation or permission.");
        Map<Pattern, List<AclDescription>> found = new TreeMap<>(Pattern.ORDER);
        for (AclAdded event : image.access().acls()) {
            StandardAcl acl = StandardAcl.of(event);
            if (filter.matches(acl.toBinding()))
                found.computeIfAbsent(new Pattern(acl.resourceType(), acl.resourceName(), acl.patternType()),
                        _ -> new ArrayList<>()).add(description(acl));
        }
        DescribeAclsResponseData response = new DescribeAclsResponseData();
        found.forEach((pattern, acls) -> response.resources()
                .add(new DescribeAclsResource().setResourceType(pattern.resourceType())
                        .setResourceName(pattern.name()).setPatternType(pattern.patternType())
                        .setAcls(acls)));
        return response;
    }

    private static AclBindingFilter filter(DescribeAclsRequestData request) {
        return new AclBindingFilter(
                new ResourcePatternFilter(ResourceType.fromCode(request.resourceTypeFilter()),
                        request.resourceNameFilter(), PatternType.fromCode(request.patternTypeFilter())),
                new AccessControlEntryFilter(request.principalFilter(), request.hostFilter(),
                        AclOperation.fromCode(request.operation()),
                        AclPermissionType.fromCode(request.permissionType())));
    }

    private static AclDescription description(StandardAcl acl) {
        return new AclDescription().setPrincipal(acl.principal()).setHost(acl.host())
                .setOperation(acl.operation()).setPermissionType(acl.permissionType());
    }
}

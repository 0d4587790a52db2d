package io.tidemark.common.access;

import io.tidemark.common.metadata.record.AclAdded;
import java.util.Map;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** An ACL without its id; the codes are those of Kafka's protocol. */
public record StandardAcl(byte resourceType, String resourceName, byte patternType, String principal,
        String host,
        byte operation, byte permissionType) {
    public static StandardAcl of(AclCreation creation) {
        return new StandardAcl(creation.resourceType(), creation.resourceName(),
                creation.resourcePatternType(),
                creation.principal(), creation.host(), creation.operation(), creation.permissionType());
    }

    public static StandardAcl of(AclAdded event) {
        return new StandardAcl((byte) event.getResourceType(), event.getResourceName(),
                (byte) event.getPatternType(), event.getPrincipal(), event.getHost(),
                (byte) event.getOperation(), (byte) event.getPermissionType());
    }

    /** Converts it for Kafka's filters. All unknown codes become the same value. */
    public AclBinding toBinding() {
        return new AclBinding(
                new ResourcePattern(ResourceType.fromCode(resourceType), resourceName,
                        PatternType.fromCode(patternType)),
                new AccessControlEntry(principal, host, AclOperation.fromCode(operation),
                        AclPermissionType.fromCode(permissionType)));
    }

    /** Returns its values in an event of the audit trail, whose resource has the rest. */
    public Map<String, String> properties() {
        return Map.of("principal", principal, "host", host, "operation",
                AclOperation.fromCode(operation).name(),
                "permission", AclPermissionType.fromCode(permissionType).name(), "pattern",
                PatternType.fromCode(patternType).name());
    }

    /** Returns the text for logs, such as "User:ann ALLOW WRITE to TOPIC 'orders' (LITERAL) from *". */
    @Override
    public String toString() {
        return "%s %s %s to %s '%s' (%s) from %s".formatted(principal,
                AclPermissionType.fromCode(permissionType),
                AclOperation.fromCode(operation), ResourceType.fromCode(resourceType), resourceName,
                PatternType.fromCode(patternType), host);
    }
}

package io.tidemark.common.access;

import io.tidemark.common.metadata.record.AclAdded;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Decides by looking at each ACL: the model that {@link StandardAuthorizer} is compared with. */
record ModelAuthorizer(AccessSettings settings, List<AclAdded> acls) implements Authorizer {
    private static final Set<AclOperation> IMPLY_DESCRIBE = Set.of(AclOperation.READ, AclOperation.WRITE,
            AclOperation.DELETE, AclOperation.ALTER);

    @Override
    public boolean isAllowed(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type, String name) {
        if (settings.superUsers().contains(principal))
            return true;
        List<AclAdded> forResource = acls.stream().filter(each -> isFor(each, type, name)).toList();
        if (forResource.isEmpty())
            return settings.allowsWithoutAcl();
        List<AclAdded> matching = forResource.stream()
                .filter(each -> isFor(each, principal) && isFor(each, host)).toList();
        return matching.stream().noneMatch(each -> denies(each, operation))
                && matching.stream().anyMatch(each -> allows(each, operation));
    }

    /** Tries the names that the ACLs have, and for each prefix and for all topics one that none has. */
    @Override
    public boolean isAllowedOnAny(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type) {
        List<String> names = new ArrayList<>(List.of("?"));
        acls.forEach(each -> {
            names.add(each.getResourceName() + "?");
            if (each.getPatternType() == PatternType.LITERAL.code())
                names.add(each.getResourceName());
        });
        return names.stream().anyMatch(name -> isAllowed(principal, host, operation, type, name));
    }

    private static boolean isFor(AclAdded acl, ResourceType type, String name) {
        if (acl.getResourceType() != type.code())
            return false;
        return acl.getPatternType() == PatternType.PREFIXED.code() ? name.startsWith(acl.getResourceName())
                : acl.getResourceName().equals("*") || acl.getResourceName().equals(name);
    }

    private static boolean isFor(AclAdded acl, KafkaPrincipal principal) {
        return acl.getPrincipal().equals("User:*") || acl.getPrincipal().equals(principal.toString());
    }

    /** Knows only ranges of whole bytes. */
    private static boolean isFor(AclAdded acl, InetAddress host) {
        String range = acl.getHost();
        return range.equals("*") || range.equals(host.getHostAddress())
                || (range.endsWith(".0.0/16")
                        && host.getHostAddress().startsWith(range.replace("0.0/16", "")));
    }

    private static boolean denies(AclAdded acl, AclOperation operation) {
        return acl.getPermissionType() == AclPermissionType.DENY.code()
                && (acl.getOperation() == operation.code() || acl.getOperation() == AclOperation.ALL.code());
    }

    private static boolean allows(AclAdded acl, AclOperation operation) {
        AclOperation allowed = AclOperation.fromCode((byte) acl.getOperation());
        return acl.getPermissionType() == AclPermissionType.ALLOW.code()
                && (allowed == operation || allowed == AclOperation.ALL
                        || (operation == AclOperation.DESCRIBE && IMPLY_DESCRIBE.contains(allowed))
                        || (operation == AclOperation.DESCRIBE_CONFIGS
                                && allowed == AclOperation.ALTER_CONFIGS));
    }
}

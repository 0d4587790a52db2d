package io.tidemark.common.access;

import java.util.Optional;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Finds ACLs whose principal, host or resource can never match a request. Such an ACL is a typing error, and a DENY of
 * that kind leaves open what its author believes to be closed. Pure functions.
 */
public final class AclValidation {
    private static final String USER_PREFIX = KafkaPrincipal.USER_TYPE + ":";

    private AclValidation() {}

    /**
     * Returns why a new ACL is refused. An ALLOW that never matches opens nothing, and scripts written for Kafka create
     * such ACLs, so it is refused only for a mistyped range, as in Kafka.
     */
    public static Optional<String> refusal(StandardAcl acl) {
        boolean isMistypedRange = acl.host().contains("/") && !HostRange.isValid(acl.host());
        return isMistypedRange || acl.permissionType() == AclPermissionType.DENY.code() ? problem(acl)
                : Optional.empty();
    }

    /** Returns why an ACL can never match, with the remedy; empty if it can. */
    public static Optional<String> problem(StandardAcl acl) {
        if (!isUser(acl.principal()))
            return Optional
                    .of("The principal matches no client: write User:NAME without spaces around the name,"
                            + " or User:* for all users.");
        if (!HostRange.isValid(acl.host()))
            return Optional
                    .of("The host matches no client: write an IP address, a range such as 10.0.0.0/8 or"
                            + " 2001:db8::/32, or * for all hosts. Host names are not resolved.");
        return resourceProblem(ResourceType.fromCode(acl.resourceType()), acl.resourceName(),
                acl.patternType() == PatternType.PREFIXED.code());
    }

    private static boolean isUser(String principal) {
        if (!principal.startsWith(USER_PREFIX))
            return false;
        String name = principal.substring(USER_PREFIX.length());
        return !name.isEmpty() && name.equals(name.strip());
    }

    private static Optional<String> resourceProblem(ResourceType type, String name, boolean isPrefix) {
        if (name.equals(ResourcePattern.WILDCARD_RESOURCE))
            return isPrefix ? Optional.of("The prefix * is no wildcard: use the pattern type LITERAL with *.")
                    : Optional.empty();
        // A prefix may be "." or "..", which no whole name is.
        if (type == ResourceType.TOPIC && !Topic.isValid(isPrefix ? name.replace('.', '_') : name))
            return Optional.of("The resource matches no topic: a name has up to 249 letters, digits, dots,"
                    + " underscores and hyphens. For names that begin alike, use the pattern type PREFIXED"
                    + " without *.");
        if (type == ResourceType.USER && !isUser(name) && !(isPrefix && USER_PREFIX.startsWith(name)))
            return Optional.of("The resource matches no user: write User:NAME.");
        return Optional.empty();
    }
}

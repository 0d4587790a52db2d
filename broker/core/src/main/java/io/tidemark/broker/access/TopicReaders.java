package io.tidemark.broker.access;

import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclAdded;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Who may read a topic by the ACLs, apart from the super users. */
public record TopicReaders(Set<Grantee> allowed, Set<Grantee> denied) {
    private static final Grantee EVERYBODY = new Grantee("User:*", "*");

    public record Grantee(String principal, String host) {
        boolean isAmong(Set<Grantee> others) {
            return Stream
                    .of(this, EVERYBODY, new Grantee(principal, EVERYBODY.host),
                            new Grantee(EVERYBODY.principal, host))
                    .anyMatch(others::contains);
        }
    }

    /** Returns whether the ACLs would let somebody read a topic's records under a new name who may not read the old one. */
    public static boolean areAddedByRenaming(String from, String to, ClusterImage image, NodeConfig config) {
        return AccessSettings.of(config).map(AccessSettings::allowsWithoutAcl)
                .filter(isOpen -> !of(to, image.access().acls(), isOpen).mayAllRead(from, image, isOpen))
                .isPresent();
    }

    /** The readers of an automatic dead-letter topic also need the right on its source. */
    private boolean mayAllRead(String topic, ClusterImage image, boolean allowsWithoutAcl) {
        return areAmong(of(topic, image.access().acls(), allowsWithoutAcl))
                && AutomaticLetterTopic.parse(topic).map(letters -> letters.source(image.topics().names())
                        .filter(source -> mayAllRead(source, image, allowsWithoutAcl)).isPresent())
                        .orElse(true);
    }

    static TopicReaders of(String topic, Collection<AclAdded> acls, boolean allowsWithoutAcl) {
        List<AclAdded> matching = acls.stream().filter(each -> matches(each, topic)).toList();
        return matching.isEmpty() && allowsWithoutAcl && !AuditTopic.is(topic)
                ? new TopicReaders(Set.of(EVERYBODY), Set.of())
                : new TopicReaders(grantees(matching, AclPermissionType.ALLOW),
                        grantees(matching, AclPermissionType.DENY));
    }

    private static boolean matches(AclAdded acl, String topic) {
        String name = acl.getResourceName();
        if (AuditTopic.is(topic) && acl.getPermissionType() == AclPermissionType.ALLOW.code()
                && !(acl.getPatternType() == PatternType.LITERAL.code() && name.equals(topic)))
            return false;
        return acl.getResourceType() == ResourceType.TOPIC.code()
                && (acl.getPatternType() == PatternType.PREFIXED.code()
                        ? topic.startsWith(name) : name.equals(topic) || name.equals("*"));
    }

    private static Set<Grantee> grantees(List<AclAdded> acls, AclPermissionType permission) {
        return acls.stream().filter(each -> each.getPermissionType() == permission.code())
                .filter(each -> each.getOperation() == AclOperation.READ.code()
                        || each.getOperation() == AclOperation.ALL.code())
                .map(each -> new Grantee(each.getPrincipal(), each.getHost())).collect(Collectors.toSet());
    }

    /** Whether all of these readers are sure to be readers of another topic. Different hosts may overlap. */
    boolean areAmong(TopicReaders other) {
        List<Grantee> readers = allowed.stream().filter(each -> !each.isAmong(denied)).toList();
        Set<String> principals = readers.stream().map(Grantee::principal).collect(Collectors.toSet());
        Predicate<Grantee> mayRead = each -> !each.isAmong(denied)
                && (each.principal.equals(EVERYBODY.principal)
                        || principals.contains(EVERYBODY.principal) || principals.contains(each.principal));
        return readers.isEmpty()
                || (readers.stream().allMatch(each -> each.isAmong(other.allowed))
                        && other.denied.stream().noneMatch(mayRead));
    }
}

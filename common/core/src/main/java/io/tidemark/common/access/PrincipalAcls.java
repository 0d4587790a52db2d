package io.tidemark.common.access;

import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.UuidValues;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** The ACLs of one principal. Immutable. */
final class PrincipalAcls {
    static final PrincipalAcls NONE = new PrincipalAcls(Map.of());

    private final Map<Uuid, AclAdded> byId;
    private final Map<ResourceType, ResourceAcls> byType = new EnumMap<>(ResourceType.class);

    private PrincipalAcls(Map<Uuid, AclAdded> byId) {
        this.byId = byId;
        Map<ResourceType, List<AclAdded>> lists = new EnumMap<>(ResourceType.class);
        for (AclAdded each : byId.values())
            lists.computeIfAbsent(ResourceType.fromCode((byte) each.getResourceType()),
                    _ -> new ArrayList<>())
                    .add(each);
        lists.forEach((type, acls) -> byType.put(type, new ResourceAcls(acls)));
    }

    /** Returns these ACLs after a change. Takes time proportional to their number. */
    PrincipalAcls with(AclChanges changes) {
        Map<Uuid, AclAdded> changed = new HashMap<>(byId);
        changes.removed().forEach(each -> changed.remove(UuidValues.toUuid(each.getId())));
        changes.added().forEach(each -> changed.put(UuidValues.toUuid(each.getId()), each));
        return new PrincipalAcls(changed);
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    /** Returns the operations on the resource that these ACLs allow and deny from this host. */
    long find(ResourceType type, String name, InetAddress host) {
        ResourceAcls acls = byType.get(type);
        if (acls == null)
            return Permissions.NONE;
        return AuditTopic.is(type, name) ? acls.findByName(name, host) : acls.find(name, host);
    }

    /** Returns whether there is any ACL for the resource. */
    boolean matches(ResourceType type, String name) {
        ResourceAcls acls = byType.get(type);
        return acls != null && acls.matches(name);
    }

    /** Returns one name for each pattern of the type. */
    Stream<String> examples(ResourceType type) {
        ResourceAcls acls = byType.get(type);
        return acls == null ? Stream.empty() : acls.examples();
    }

    /** The ACLs of one principal that a change of the metadata removed and added. */
    record AclChanges(List<AclAdded> removed, List<AclAdded> added) {
        private AclChanges() {
            this(new ArrayList<>(), new ArrayList<>());
        }

        static Map<KafkaPrincipal, AclChanges> byPrincipal(Collection<AclAdded> removed,
                Collection<AclAdded> added) {
            Map<KafkaPrincipal, AclChanges> changes = new HashMap<>();
            removed.forEach(each -> of(changes, each).removed.add(each));
            added.forEach(each -> of(changes, each).added.add(each));
            return changes;
        }

        private static AclChanges of(Map<KafkaPrincipal, AclChanges> changes, AclAdded acl) {
            return changes.computeIfAbsent(AccessSettings.principal(acl.getPrincipal()),
                    _ -> new AclChanges());
        }
    }
}

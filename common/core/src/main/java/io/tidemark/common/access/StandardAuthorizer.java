package io.tidemark.common.access;

import io.tidemark.common.access.PrincipalAcls.AclChanges;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.UuidValues;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Decides by the ACLs of the metadata, as the class of that name in Kafka does:
 *
 * <ol>
 * <li>A super user may do everything.
 * <li>If an ACL denies the operation to the principal or to {@code User:*}, the principal may not do it.
 * <li>If an ACL allows the operation, or one that implies it, the principal may do it.
 * <li>Otherwise the principal may not, unless there is no ACL for the resource at all and
 * {@code allow.everyone.if.no.acl.found} is set.
 * </ol>
 *
 * <p>Only an ACL with its exact name opens the {@link AuditTopic}, since {@code *} is often granted lightly.
 *
 * <p>Some ACLs that a mirror has copied count {@linkplain ConfinedAcls only for its topics}.
 *
 * <p>A decision takes a few lookups, whatever the number of ACLs. A change of ACLs takes time proportional to the
 * number of ACLs of the principals that it affects; with {@code allow.everyone.if.no.acl.found}, of all ACLs.
 */
public final class StandardAuthorizer implements Authorizer {
    private static final KafkaPrincipal EVERYBODY = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "*");

    private final AccessSettings settings;
    private final Map<KafkaPrincipal, PrincipalAcls> byPrincipal;
    private final PrincipalAcls ofEverybody;
    /** These are not in {@link #byPrincipal}. */
    private final ConfinedAcls confined;
    /** The ACLs of all principals, if the settings require them. */
    private final PrincipalAcls all;

    private StandardAuthorizer(AccessSettings settings, Map<KafkaPrincipal, PrincipalAcls> byPrincipal,
            ConfinedAcls confined, PrincipalAcls all) {
        this.settings = settings;
        this.byPrincipal = byPrincipal;
        this.confined = confined;
        this.all = all;
        ofEverybody = byPrincipal.getOrDefault(EVERYBODY, PrincipalAcls.NONE);
    }

    /** Creates the authorizer for the ACLs of an image. */
    public static StandardAuthorizer of(AccessSettings settings, ClusterImage image) {
        return new StandardAuthorizer(settings, Map.of(), ConfinedAcls.NONE, PrincipalAcls.NONE).with(
                List.of(),
                List.copyOf(image.access().acls()), ConfinedAcls.of(image));
    }

    /** Returns whether a change of the metadata can change any decision. */
    public static boolean isAffectedBy(ClusterDelta delta) {
        return !delta.acls().isEmpty() || delta.mirrorsChanged();
    }

    /** Returns the authorizer after a change of the metadata; this one if that does not affect it. */
    public StandardAuthorizer after(ClusterDelta delta) {
        if (!isAffectedBy(delta))
            return this;
        ConfinedAcls next = ConfinedAcls.of(delta.after());
        Set<Uuid> changed = new HashSet<>(delta.acls());
        Stream.concat(confined.ids().stream(), next.ids().stream())
                .filter(id -> confined.ids().contains(id) != next.ids().contains(id)).forEach(changed::add);
        return with(find(changed, delta.before().access()), find(changed, delta.after().access()), next);
    }

    private static List<AclAdded> find(Set<Uuid> ids, AccessImage image) {
        return ids.stream().map(image.aclsById()::get).filter(Objects::nonNull).toList();
    }

    private StandardAuthorizer with(List<AclAdded> removed, List<AclAdded> added, ConfinedAcls next) {
        List<AclAdded> free = added.stream()
                .filter(each -> !next.ids().contains(UuidValues.toUuid(each.getId()))).toList();
        Map<KafkaPrincipal, PrincipalAcls> newest = new HashMap<>(byPrincipal);
        AclChanges.byPrincipal(removed, free).forEach((principal, changes) -> {
            PrincipalAcls acls = newest.getOrDefault(principal, PrincipalAcls.NONE).with(changes);
            if (acls.isEmpty())
                newest.remove(principal);
            else
                newest.put(principal, acls);
        });
        return new StandardAuthorizer(settings, newest, next, settings.allowsWithoutAcl()
                ? all.with(new AclChanges(removed, added))
                : PrincipalAcls.NONE);
    }

    @Override
    public boolean isAllowed(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type, String name) {
        KafkaPrincipal plain = AccessSettings.plain(principal);
        return settings.superUsers().contains(plain) || isAllowedByAcls(plain, host, operation, type, name);
    }

    private boolean isAllowedByAcls(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type, String name) {
        long found = find(principal, host, type, name);
        if (Permissions.isDenied(found, operation))
            return false;
        return Permissions.isAllowed(found, operation)
                || isOpen(type, name);
    }

    private boolean isOpen(ResourceType type, String name) {
        return settings.allowsWithoutAcl() && !all.matches(type, name) && !AuditTopic.is(type, name);
    }

    /** Finds the ACLs once for all operations. */
    @Override
    public int allowed(KafkaPrincipal principal, InetAddress host, int operations, ResourceType type,
            String name) {
        KafkaPrincipal plain = AccessSettings.plain(principal);
        if (settings.superUsers().contains(plain))
            return operations;
        long found = find(plain, host, type, name);
        return operations & Permissions.allowed(found, isOpen(type, name));
    }

    @Override
    public boolean isAllowedOnAny(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type) {
        KafkaPrincipal plain = AccessSettings.plain(principal);
        if (settings.superUsers().contains(plain))
            return true;
        return Stream
                .of(Stream.of(ResourceAcls.NO_NAME), aclsOf(plain).examples(type), ofEverybody.examples(type),
                        confined.names(type).stream())
                .flatMap(names -> names)
                .anyMatch(name -> isAllowedByAcls(plain, host, operation, type, name));
    }

    private long find(KafkaPrincipal principal, InetAddress host, ResourceType type, String name) {
        long found = aclsOf(principal).find(type, name, host) | ofEverybody.find(type, name, host);
        Map<KafkaPrincipal, PrincipalAcls> copied = confined.of(type, name);
        return copied.isEmpty() ? found
                : found | copied.getOrDefault(principal, PrincipalAcls.NONE).find(type, name, host)
                        | copied.getOrDefault(EVERYBODY, PrincipalAcls.NONE).find(type, name, host);
    }

    private PrincipalAcls aclsOf(KafkaPrincipal principal) {
        return byPrincipal.getOrDefault(principal, PrincipalAcls.NONE);
    }
}

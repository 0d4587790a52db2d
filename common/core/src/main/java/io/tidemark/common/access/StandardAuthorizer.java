package io.tidemark.common.access;

import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.record.AclAdded;
import java.net.InetAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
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
 * <p>A decision takes a few lookups, whatever the number of ACLs. A change of ACLs takes time proportional to the
 * number of ACLs of the principals that it affects; with {@code allow.everyone.if.no.acl.found}, of all ACLs.
 */
public final class StandardAuthorizer implements Authorizer {
    private static final KafkaPrincipal EVERYBODY = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "*");

    private final AccessSettings settings;
    private final Map<KafkaPrincipal, PrincipalAcls> byPrincipal;
    private final PrincipalAcls ofEverybody;
    /** The ACLs of all principals, if the settings require them. */
    private final PrincipalAcls all;

    private StandardAuthorizer(AccessSettings settings, Map<KafkaPrincipal, PrincipalAcls> byPrincipal,
            PrincipalAcls all) {
        this.settings = settings;
        this.byPrincipal = byPrincipal;
        this.all = all;
        ofEverybody = byPrincipal.getOrDefault(EVERYBODY, PrincipalAcls.NONE);
    }

    /** Creates the authorizer for the ACLs of an image. */
    public static StandardAuthorizer of(AccessSettings settings, AccessImage image) {
        return new StandardAuthorizer(settings, Map.of(), PrincipalAcls.NONE).with(List.of(), image.acls());
    }

    /** Returns the authorizer after a change of the metadata; this one if no ACL changed. */
    public StandardAuthorizer after(ClusterDelta delta) {
        return delta.acls().isEmpty() ? this
                : with(changed(delta, delta.before().access()), changed(delta, delta.after().access()));
    }

    private static List<AclAdded> changed(ClusterDelta delta, AccessImage image) {
        return delta.acls().stream().map(image.aclsById()::get).filter(Objects::nonNull).toList();
    }

    private StandardAuthorizer with(Collection<AclAdded> removed, Collection<AclAdded> added) {
        Map<KafkaPrincipal, PrincipalAcls> newest = new HashMap<>(byPrincipal);
        AclChanges.byPrincipal(removed, added).forEach((principal, changes) -> {
            PrincipalAcls acls = newest.getOrDefault(principal, PrincipalAcls.NONE).with(changes);
            if (acls.isEmpty())
                newest.remove(principal);
            else
                newest.put(principal, acls);
        });
        return new StandardAuthorizer(settings, newest, settings.allowsWithoutAcl()
                ? all.with(new AclChanges(List.copyOf(removed), List.copyOf(added)))
                : PrincipalAcls.NONE);
    }

    @Override
    public boolean isAllowed(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type, String name) {
        KafkaPrincipal plain = AccessSettings.plain(principal);
        return settings.superUsers().contains(plain) || isAllowed(aclsOf(plain), host, operation, type, name);
    }

    private boolean isAllowed(PrincipalAcls own, InetAddress host, AclOperation operation, ResourceType type,
            String name) {
        long found = own.find(type, name, host) | ofEverybody.find(type, name, host);
        if (Permissions.isDenied(found, operation))
            return false;
        return Permissions.isAllowed(found, operation)
                || (settings.allowsWithoutAcl() && !all.matches(type, name));
    }

    /** Finds the ACLs once for all operations. */
    @Override
    public int allowed(KafkaPrincipal principal, InetAddress host, int operations, ResourceType type,
            String name) {
        KafkaPrincipal plain = AccessSettings.plain(principal);
        if (settings.superUsers().contains(plain))
            return operations;
        long found = aclsOf(plain).find(type, name, host) | ofEverybody.find(type, name, host);
        boolean allowsOthers = settings.allowsWithoutAcl() && !all.matches(type, name);
        return operations & Permissions.allowed(found, allowsOthers);
    }

    @Override
    public boolean isAllowedOnAny(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type) {
        KafkaPrincipal plain = AccessSettings.plain(principal);
        if (settings.superUsers().contains(plain))
            return true;
        PrincipalAcls own = aclsOf(plain);
        return Stream.of(Stream.of(ResourceAcls.NO_NAME), own.examples(type), ofEverybody.examples(type))
                .flatMap(names -> names)
                .anyMatch(name -> isAllowed(own, host, operation, type, name));
    }

    private PrincipalAcls aclsOf(KafkaPrincipal principal) {
        return byPrincipal.getOrDefault(principal, PrincipalAcls.NONE);
    }

}

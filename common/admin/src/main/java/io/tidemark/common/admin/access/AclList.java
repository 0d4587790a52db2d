package io.tidemark.common.admin.access;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Gatherers;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** ACLs in the order in which commands show them: by principal, then by resource. */
public record AclList(List<AclBinding> acls) {
    public static final String EVERY_HOST = "*";

    /** The most ACLs that are removed with one request. */
    private static final int BATCH = 500;

    private static final Comparator<AclBinding> ORDER = Comparator
            .comparing((AclBinding each) -> each.entry().principal())
            .thenComparing(each -> each.pattern().resourceType()).thenComparing(each -> each.pattern().name())
            .thenComparing(each -> each.pattern().patternType())
            .thenComparing(each -> each.entry().permissionType())
            .thenComparing(each -> each.entry().operation())
            .thenComparing(each -> each.entry().host());

    public static AclList of(Collection<AclBinding> acls) {
        return new AclList(acls.stream().sorted(ORDER).toList());
    }

    /** Returns those that apply to a principal: its own, and those of all users. */
    public AclList applyingTo(String principal) {
        List<String> principals = List.of(principal, UserNames.principal(UserNames.EVERY_USER));
        return new AclList(
                acls.stream().filter(each -> principals.contains(each.entry().principal())).toList());
    }

    /** Returns the number of ACLs, such as "2 ACLs". */
    public String count() {
        return ConsoleText.count(acls.size(), "ACL");
    }

    /** Removes these ACLs from a cluster. */
    public void remove(ClusterClient cluster) throws CommandException {
        for (List<AclBindingFilter> batch : acls.stream().map(AclBinding::toFilter)
                .gather(Gatherers.windowFixed(BATCH)).toList())
            cluster.await(cluster.admin().deleteAcls(batch).all());
    }

    public static String permission(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.DENY ? "deny" : "allow";
    }

    /** Returns what an ACL is for, such as "topic orders", "topics that begin with ord" or "all topics". */
    public static String resource(ResourcePattern pattern) {
        if (pattern.resourceType() == ResourceType.CLUSTER)
            return "the cluster";
        String type = pattern.resourceType().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        if (pattern.patternType() == PatternType.PREFIXED)
            return type + "s that begin with " + pattern.name();
        return pattern.name().equals(ResourcePattern.WILDCARD_RESOURCE) ? "all " + type + "s"
                : type + " " + pattern.name();
    }
}

package io.tidemark.cli.acls;

import io.tidemark.cli.show.ConsoleText;
import io.tidemark.cli.show.JsonLines;
import io.tidemark.cli.show.Table;
import io.tidemark.common.access.AclNames;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** ACLs in the order in which commands show them: by principal, then by resource. */
public record AclList(List<AclBinding> acls) {
    static final String EVERY_HOST = "*";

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

    void print(PrintWriter out, String indentation) {
        Table table = new Table("PRINCIPAL", "PERMISSION", "OPERATION", "RESOURCE", "FROM HOST");
        for (AclBinding each : acls) {
            String host = each.entry().host();
            table.row(each.entry().principal(), permission(each), AclNames.of(
                    each.entry().operation()), resource(each.pattern()),
                    host.equals(EVERY_HOST) ? null : host);
        }
        table.print(out, indentation);
    }

    void printJson(JsonLines lines) {
        record Line(String principal, String permission, String operation, String resourceType,
                String resource, String pattern, String host) {}
        for (AclBinding each : acls)
            lines.write(new Line(each.entry().principal(), permission(each),
                    AclNames.of(each.entry().operation()), AclNames.of(each.pattern().resourceType()),
                    each.pattern().name(), each.pattern().patternType().name().toLowerCase(Locale.ROOT),
                    each.entry().host()));
    }

    /** Returns the number of ACLs, such as "2 ACLs". */
    String count() {
        return ConsoleText.count(acls.size(), "ACL");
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

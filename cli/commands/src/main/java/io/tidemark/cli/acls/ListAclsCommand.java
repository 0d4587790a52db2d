package io.tidemark.cli.acls;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.access.AclNames;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.AclList;
import io.tidemark.common.admin.access.UserNames;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.JsonLines;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists ACLs. */
@Command(name = "list", aliases = "ls", description = "Lists all ACLs, or those that apply to a user or a resource, including prefixed ones.", footer = {
    "", "Examples:", "  tidemark acls list", "  tidemark acls list --topic orders",
    "  tidemark acls list --user ann --json"})
final class ListAclsCommand extends ConnectingCommand {
    @Mixin
    private ResourceSelection resources;

    @Option(names = {"-u",
        "--user"}, paramLabel = "NAME", description = "Only the ACLs of this user and of all users.")
    private @Nullable String user;

    @Option(names = "--json", description = "One JSON object per line for each ACL.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        AclList all = AclList.of(options.query(this::read));
        AclList acls = user == null ? all : all.applyingTo(UserNames.principal(user));
        if (json) {
            printJson(acls, new JsonLines(out()));
            return 0;
        }
        AclsCommand.print(acls, out(), "");
        out().println(acls.acls().isEmpty() ? "No ACLs" : acls.count());
        return 0;
    }

    private Collection<AclBinding> read(ClusterClient clusterClient) throws CommandException {
        List<ResourcePattern> patterns = resources.patterns(PatternType.LITERAL);
        if (patterns.isEmpty())
            return clusterClient.acls(ResourcePatternFilter.ANY);
        Set<AclBinding> all = new LinkedHashSet<>();
        for (ResourcePattern each : patterns)
            all.addAll(clusterClient
                    .acls(new ResourcePatternFilter(each.resourceType(), each.name(), PatternType.MATCH)));
        return all;
    }

    private static void printJson(AclList acls, JsonLines lines) {
        record Line(String principal, String permission, String operation, String resourceType,
                String resource, String pattern, String host) {}
        for (AclBinding each : acls.acls())
            lines.write(new Line(each.entry().principal(), AclList.permission(each),
                    AclNames.of(each.entry().operation()), AclNames.of(each.pattern().resourceType()),
                    each.pattern().name(), each.pattern().patternType().name().toLowerCase(Locale.ROOT),
                    each.entry().host()));
    }
}

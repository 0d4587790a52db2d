package io.tidemark.cli.acls;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.AclList;
import io.tidemark.common.admin.access.NewAcls;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Adds ACLs. */
@Command(name = "add", description = "Adds ACLs that allow or deny operations.", footer = {"", "Examples:",
    "  tidemark acls add --user ann --producer --topic orders",
    "  tidemark acls add --user ann --consumer --topic orders --group billing",
    "  tidemark acls add --user bob --operation Read --topic team1. --prefixed --dry-run"})
final class AddAclsCommand extends ConnectingCommand {
    @Mixin
    private AclSelection selection;

    @Option(names = "--dry-run", description = "Only show what would be added.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        List<AclBinding> wanted = selection.toAdd();
        AclList added;
        try (ClusterClient clusterClient = options.connectForChange()) {
            Set<AclBinding> existing = new HashSet<>(clusterClient.acls(ResourcePatternFilter.ANY));
            added = AclList.of(wanted.stream().filter(each -> !existing.contains(each)).toList());
            if (!isDryRun && !added.acls().isEmpty())
                clusterClient.await(clusterClient.admin().createAcls(added.acls()).all());
            warn(NewAcls.warnings(clusterClient, wanted));
        }
        if (added.acls().isEmpty()) {
            out().println("Nothing to add: the cluster has these ACLs");
            return 0;
        }
        out().println((isDryRun ? "This would add " : "Added ") + added.count() + ":");
        AclsCommand.print(added, out(), "  ");
        return 0;
    }
}

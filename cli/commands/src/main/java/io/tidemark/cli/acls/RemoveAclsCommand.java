package io.tidemark.cli.acls;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.AclList;
import io.tidemark.common.admin.cluster.ClusterClient;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Removes ACLs. */
@Command(name = "remove", aliases = {"rm",
    "delete"}, description = "Removes the ACLs that match all given options.", footer = {"",
        "Examples:", "  tidemark acls remove --user ann --topic orders --operation Write",
        "  tidemark acls remove --user ann --dry-run"})
final class RemoveAclsCommand extends ConnectingCommand {
    @Mixin
    private AclSelection selection;

    @Option(names = "--dry-run", description = "Only show what would be removed.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        selection.checkToRemove();
        AclList removed;
        try (ClusterClient clusterClient = options.connectForChange()) {
            removed = AclList.of(clusterClient.acls(ResourcePatternFilter.ANY).stream()
                    .filter(selection::isToRemove).toList());
            if (removed.acls().isEmpty())
                throw new CommandException("There is no such ACL; 'tidemark acls list' shows what there is");
            if (!isDryRun)
                removed.remove(clusterClient);
        }
        out().println((isDryRun ? "This would remove " : "Removed ") + removed.count() + ":");
        AclsCommand.print(removed, out(), "  ");
        return 0;
    }
}

package io.tidemark.cli.acls;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.AclList;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.List;
import java.util.stream.Gatherers;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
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
    /** The most ACLs that are removed with one request. */
    private static final int BATCH = 500;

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
                remove(clusterClient, removed.acls());
        }
        out().println((isDryRun ? "This would remove " : "Removed ") + removed.count() + ":");
        AclsCommand.print(removed, out(), "  ");
        return 0;
    }

    private static void remove(ClusterClient clusterClient, List<AclBinding> acls) throws CommandException {
        for (List<AclBindingFilter> batch : acls.stream().map(AclBinding::toFilter)
                .gather(Gatherers.windowFixed(BATCH)).toList())
            clusterClient.await(clusterClient.admin().deleteAcls(batch).all());
    }
}

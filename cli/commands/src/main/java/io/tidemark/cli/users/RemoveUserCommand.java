package io.tidemark.cli.users;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.UserCredentials;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.List;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a user. */
@Command(name = "remove", aliases = "rm", description = "Removes a user, who cannot log in any more. Connections stay open until they end or have to log in again.", footer = {
    "", "Example:", "  tidemark users remove ann"})
final class RemoveUserCommand extends ConnectingCommand {
    @Parameters(paramLabel = "USER")
    private String user;

    @Option(names = "--dry-run", description = "Change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CommandException {
        int rules;
        try (ClusterClient clusterClient = options.connectForChange()) {
            UserCredentials credentials = new UserCredentials(clusterClient);
            List<ScramMechanism> mechanisms = credentials.required(user);
            if (!dryRun)
                credentials.remove(user, mechanisms);
            rules = rules(clusterClient);
        }
        out().println(ConsoleText.sanitize((dryRun ? "This would remove '" : "Removed '") + user + "'"));
        if (rules > 0)
            out().println(
                    ConsoleText.count(rules, "ACL") + " of that name stay, and would be for a new user of the"
                            + " same name, too");
        return 0;
    }

    /** The number of the user's ACLs; 0 if the cluster has none, or does not show them. */
    private int rules(ClusterClient clusterClient) {
        try {
            return clusterClient.await(clusterClient.admin().describeAcls(new AclBindingFilter(
                    ResourcePatternFilter.ANY,
                    new AccessControlEntryFilter("User:" + user, null, AclOperation.ANY,
                            AclPermissionType.ANY)))
                    .values()).size();
        } catch (CommandException withoutAcls) {
            return 0;
        }
    }
}

package io.tidemark.cli.users;

import io.tidemark.cli.acls.AclsCommand;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.AclList;
import io.tidemark.common.admin.access.QuotaEntities;
import io.tidemark.common.admin.access.UserCredentials;
import io.tidemark.common.admin.access.UserGrants;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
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
@Command(name = "remove", aliases = "rm", description = "Removes a user with its delegation tokens, and closes its connections.", footer = {
    "", "Examples:", "  tidemark users remove ann", "  tidemark users remove ann --purge --yes"})
final class RemoveUserCommand extends ConnectingCommand {
    @Parameters(paramLabel = "USER")
    private String user;

    @Option(names = "--purge", description = "Remove its ACLs and quotas too, also if the user is already gone. Without --yes it only shows them.")
    private boolean purges;

    @Option(names = "--yes", description = "Confirm --purge.")
    private boolean isSure;

    @Option(names = "--dry-run", description = "Change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CommandException {
        if (purges)
            return purge();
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
                            + " same name, too; --purge removes them");
        return 0;
    }

    private int purge() throws CommandException {
        try (ClusterClient cluster = options.connectForChange()) {
            UserCredentials credentials = new UserCredentials(cluster);
            UserGrants grants = UserGrants.read(cluster, user);
            List<ScramMechanism> mechanisms = grants.isEmpty() ? credentials.required(user)
                    : credentials.mechanisms(user);
            print(mechanisms, grants);
            if (dryRun)
                return 0;
            if (!isSure)
                throw new CommandException("Nothing was removed; add --yes to confirm");
            // The login goes first, so that the user never acts without its DENY rules and quotas.
            if (!mechanisms.isEmpty())
                credentials.remove(user, mechanisms);
            grants.remove(cluster);
        }
        out().println(ConsoleText.sanitize("Removed and purged '" + user + "'"));
        return 0;
    }

    private void print(List<ScramMechanism> mechanisms, UserGrants grants) {
        out().println(ConsoleText.sanitize("Purging '%s' removes %s%s and %s".formatted(user,
                mechanisms.isEmpty() ? "" : "its password, ", grants.acls().count(),
                ConsoleText.count(grants.quotas().values().stream().mapToInt(Map::size).sum(), "quota"))));
        if (!grants.acls().acls().isEmpty())
            AclsCommand.print(grants.acls(), out(), "  ");
        grants.quotas().entrySet().stream()
                .map(each -> "  " + QuotaEntities.describe(each.getKey()) + ": "
                        + String.join(", ", new TreeSet<>(each.getValue().keySet())))
                .sorted().map(ConsoleText::sanitize).forEach(out()::println);
        grants.opened().forEach(each -> out().println(ConsoleText.sanitize("No other ACL names "
                + AclList.resource(each)
                + ", which allow.everyone.if.no.acl.found=true may open to everybody")));
        out().flush();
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

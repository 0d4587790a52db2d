package io.tidemark.cli.users;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.UserCredentials;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.List;
import org.apache.kafka.clients.admin.ScramMechanism;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes a user's password. */
@Command(name = "set-password", description = "Changes a user's password, for all mechanisms that the user has. Connections stay open; new ones need the new "
        + "password.", footer = {"", "Example:", "  tidemark users set-password ann"})
final class SetPasswordCommand extends ConnectingCommand {
    @Mixin
    private PasswordOptions passwordOptions;

    @Parameters(paramLabel = "USER")
    private String user;

    @Option(names = "--dry-run", description = "Change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient clusterClient = options.connectForChange()) {
            UserCredentials credentials = new UserCredentials(clusterClient);
            List<ScramMechanism> mechanisms = credentials.required(user);
            if (!dryRun)
                passwordOptions.set(credentials, user, mechanisms, out());
        }
        out().println(ConsoleText.sanitize(
                (dryRun ? "This would change the password of '" : "Changed the password of '") + user + "'"));
        return 0;
    }
}

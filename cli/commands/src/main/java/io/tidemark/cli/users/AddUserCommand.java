package io.tidemark.cli.users;

import io.tidemark.cli.PrivateFiles;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.UserCredentials;
import io.tidemark.common.admin.access.UserNames;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a user. */
@Command(name = "add", description = "Adds a user who logs in with a password. If the cluster has an authorizer, the user "
        + "also needs ACLs.", footer = {
            "", "Examples:", "  tidemark users add ann --generate",
            "  tidemark users add billing --password-file billing.password",
            "  tidemark users add billing --generate --write-config billing.properties"})
final class AddUserCommand extends ConnectingCommand {
    @Mixin
    private PasswordOptions passwordOptions;

    @Parameters(paramLabel = "USER", description = "The name with which the user logs in; ACLs call it User:NAME.")
    private String user;

    @Option(names = "--mechanism", paramLabel = "NAME", defaultValue = "SCRAM-SHA-512", description = "SCRAM-SHA-256 or SCRAM-SHA-512 (default: ${DEFAULT-VALUE}); repeatable.")
    private List<String> mechanisms;

    @Option(names = "--write-config", paramLabel = "FILE", description = "Also write a new file with which the user's clients log in, made from that of --command-config.")
    private @Nullable Path file;

    @Option(names = "--dry-run", description = "Change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CommandException {
        UserNames.checkNew(user);
        List<ScramMechanism> chosen = chosenMechanisms();
        ClientConfig clientConfig = clientConfig();
        try (ClusterClient clusterClient = options.connectForChange()) {
            UserCredentials credentials = new UserCredentials(clusterClient);
            if (!credentials.mechanisms(user).isEmpty())
                throw new CommandException(
                        "There is a user '" + user + "' already; 'tidemark users set-password "
                                + ShellWord.of(user) + "' changes the password");
            if (!dryRun && file != null)
                addWithFile(credentials, chosen, file, clientConfig);
            else if (!dryRun)
                passwordOptions.set(credentials, user, chosen, out());
        }
        out().println(ConsoleText.sanitize((dryRun ? "This would add '" : "Added '") + user + "'"));
        return 0;
    }

    private List<ScramMechanism> chosenMechanisms() throws CommandException {
        List<ScramMechanism> chosen = new ArrayList<>();
        for (String name : mechanisms) {
            ScramMechanism mechanism = ScramMechanism.fromMechanismName(name.toUpperCase(Locale.ROOT));
            if (mechanism == ScramMechanism.UNKNOWN)
                throw new CommandException(
                        "There is no mechanism '" + name + "', only SCRAM-SHA-256 and SCRAM-SHA-512");
            chosen.add(mechanism);
        }
        return chosen;
    }

    /** The settings of this command without its own login. */
    private ClientConfig clientConfig() throws CommandException {
        ClientConfig config = ClientConfig.withoutLogin(options.fileSettings());
        if (file != null && Files.exists(file))
            throw new CommandException(file + " exists already; --write-config takes a new file");
        if (file != null && !config.hasSasl())
            throw new CommandException(
                    "--write-config needs a --command-config that logs in with a password itself");
        return config;
    }

    /** Writes the file before the user exists: without it, a generated password would be lost. */
    private void addWithFile(UserCredentials credentials, List<ScramMechanism> chosen, Path target,
            ClientConfig config) throws CommandException {
        String password = passwordOptions.get();
        write(target, config.withLogin(user, chosen.getFirst().mechanismName(), password));
        try {
            credentials.set(user, chosen, password);
        } catch (CommandException e) {
            if (UserCredentials.isRefusal(e))
                remove(target, e);
            throw e;
        }
    }

    private static void remove(Path file, CommandException refusal) throws CommandException {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new CommandException(refusal.getMessage() + "; failed to remove " + file + ": " + e,
                    refusal);
        }
    }

    private static void write(Path file, ClientConfig config) throws CommandException {
        try {
            PrivateFiles.write(file, config.toText());
        } catch (IOException e) {
            throw new CommandException("Failed to write " + file + ": " + e, e);
        }
    }
}

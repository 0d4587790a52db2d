package io.tidemark.cli.mirror;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.OptionHints;
import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * A command for the cluster that has the mirror. None takes that cluster's credentials as {@code --command-config}: if
 * the option's meaning differed between subcommands, an edited command line would send them to the wrong cluster.
 */
abstract class TargetCommand extends ConsoleCommand implements OptionHints {
    @Option(names = {"-b",
        "--bootstrap-server"}, paramLabel = "HOST:PORT[,..]", description = ConnectionOptions.SERVERS_DESCRIPTION)
    private @Nullable String servers;

    @Option(names = "--target-config", paramLabel = "FILE", description = "Client properties for this cluster. They are never sent to the source.")
    private @Nullable Path targetConfig;

    @Option(names = "--profile", paramLabel = "NAME", description = ConnectionOptions.PROFILE_DESCRIPTION)
    private @Nullable String profile;

    private @Nullable ClusterClient connected;

    /** Returns the exit code. */
    abstract int run(MirrorClient mirrors) throws CommandException;

    @Override
    public final Integer call() throws CommandException {
        try (ClusterClient cluster = ConnectionOptions.of(servers, targetConfig).withProfile(profile)
                .connect()) {
            logIn(cluster);
            connected = cluster;
            return run(MirrorClient.of(cluster));
        }
    }

    /** The connection to this cluster, during {@link #run}. */
    final ClusterClient cluster() {
        return Objects.requireNonNull(connected);
    }

    private static void logIn(ClusterClient cluster) throws CommandException {
        try {
            cluster.brokers();
        } catch (CommandException e) {
            throw new CommandException(
                    String.valueOf(e.getMessage()).replace("--command-config", "--target-config"), e);
        }
    }

    @Override
    public final Map<String, String> optionHints() {
        return Map.of("--command-config",
                "this command needs no settings of the source; use --target-config for those of this cluster");
    }

    /** Writes a line to stderr at once. */
    final void note(String text) {
        out().flush();
        err().println(ConsoleText.sanitize(text));
        err().flush();
    }
}

package io.tidemark.deploy.storage;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.OptionHints;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.controller.identity.InitialUsers;
import io.tidemark.controller.identity.VoterFile;
import io.tidemark.controller.storage.SegmentLogStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes the identity of a node into its empty log directories. */
@Command(name = "format", description = "Writes the ids of the node and its cluster into the node's empty log directories. It changes no "
        + "directory that has them already.", footer = {"", "Example:",
            "  kafka-storage.sh format --standalone -t $(kafka-storage.sh random-uuid) -c config/server.properties"})
final class FormatStorage extends ConsoleCommand implements OptionHints {
    @Option(names = {"-t",
        "--cluster-id"}, paramLabel = "ID", required = true, description = "The cluster's id, the same for all of its nodes.")
    private String clusterId;

    @Option(names = {"-c",
        "--config"}, paramLabel = "FILE", required = true, description = "The node's server.properties.")
    private Path file;

    @Option(names = {"-g",
        "--ignore-formatted"}, description = "Succeed if directories are formatted already.")
    private boolean ignoreFormatted;

    @Option(names = {"-S",
        "--add-scram"}, paramLabel = "MECHANISM=[name=USER,password=SECRET]", description = "A first user of a new cluster; repeatable. Format all controllers with the same ones.")
    private List<String> users = List.of();

    @Option(names = {"-r",
        "--release-version"}, paramLabel = "RELEASE", description = "Has no effect: a new cluster gets the newest feature levels.")
    private @Nullable String release;

    @ArgGroup
    private @Nullable Quorum quorum;

    /** How the quorum begins. The node's file determines that; the options are checked against it. */
    private static final class Quorum {
        @Option(names = {"-s",
            "--standalone"}, description = "The node is the only controller of a new cluster.")
        private boolean standalone;

        @SuppressWarnings("UnusedVariable") // Nothing depends on it: a controller finds out whether there is a cluster.
        @Option(names = {"-N",
            "--no-initial-controllers"}, description = "The node joins a cluster that has controllers.")
        private boolean noInitialControllers;

        @Option(names = {"-I",
            "--initial-controllers"}, paramLabel = "ID@HOST:PORT:DIRECTORY,..", description = "The controllers of a new cluster. They choose their directory ids themselves.")
        private @Nullable String initialControllers;
    }

    @Override
    public Map<String, String> optionHints() {
        String levels = "it is not needed: a new cluster gets the newest feature levels";
        return Map.of("--feature", levels, "-f", levels);
    }

    @Override
    public Integer call() throws CommandException {
        NodeConfig config = PropertiesFile.readNode(file);
        KafkaStorage.refuseKafkasData(config);
        checkOptions(config);
        try {
            InitialUsers initialUsers = InitialUsers.of(ScramArgument.credentials(users));
            DirectoryFormatter formatter = new DirectoryFormatter(OsDisk.INSTANCE, SystemRandomness.INSTANCE,
                    config.nodeId(),
                    clusterId);
            List<Path> missing = formatter.unformatted(KafkaStorage.directories(config), ignoreFormatted);
            if (!users.isEmpty())
                addUsers(config, initialUsers);
            for (Path directory : missing) {
                formatter.format(directory);
                out().println("Formatted " + directory + " for node " + config.nodeId() + " of cluster "
                        + clusterId);
            }
            if (missing.isEmpty())
                out().println("All of the log directories are already formatted.");
        } catch (IOException e) {
            throw new CommandException("Failed to format the log directories: " + IoReason.of(e), e);
        }
        return 0;
    }

    private void checkOptions(NodeConfig config) throws CommandException {
        if (quorum != null)
            QuorumCheck.check(config, quorum.standalone, quorum.initialControllers).ifPresent(err()::println);
        if (release != null)
            err().println("--release-version has no effect: a new cluster gets the newest feature levels.");
    }

    /**
     * Writes the users before any directory is formatted, so that a format that was interrupted can be repeated. A
     * controller that is in a cluster already keeps the cluster's users.
     */
    private void addUsers(NodeConfig config, InitialUsers initialUsers) throws IOException {
        Path metadataLog = config.metadataLogDir().resolve(SegmentLogStorage.DIRECTORY_NAME);
        if (!config.roles().contains(NodeConfig.Role.CONTROLLER))
            err().println("--add-scram has no effect on a node that is not a controller.");
        else if (OsDisk.INSTANCE.exists(metadataLog) && VoterFile.hasLog(OsDisk.INSTANCE, metadataLog))
            err().println(
                    "--add-scram has no effect, since the node is in a cluster; 'tidemark users add' adds users"
                            + " to that.");
        else
            initialUsers.write(OsDisk.INSTANCE, config.metadataLogDir());
    }
}

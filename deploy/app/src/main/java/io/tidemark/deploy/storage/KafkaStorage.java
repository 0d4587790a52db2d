package io.tidemark.deploy.storage;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.controller.storage.SegmentLogStorage;
import io.tidemark.replication.directory.KafkaDirectories;
import io.tidemark.replication.directory.MetaProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import picocli.CommandLine.Command;

/** The tool {@code kafka-storage.sh}. */
@Command(name = "kafka-storage.sh", description = "Prepares a node's log directories before its first start, with the options of Kafka's tool. It is "
        + "needed only to choose the id of a new cluster, since a node prepares its directories itself.", subcommands = {
            FormatStorage.class, StorageInfo.class}, footer = {"", "Example:",
                "  kafka-storage.sh format --standalone -t $(kafka-storage.sh random-uuid) -c config/server.properties"})
public final class KafkaStorage extends ConsoleCommand {
    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw usageError("Specify a subcommand: random-uuid, format or info");
    }

    @Command(name = "random-uuid", description = "Prints a new id for a cluster.")
    int randomUuid() {
        out().println(Uuid.randomUuid());
        return 0;
    }

    /** Formats the directories that are new, and fails if another one belongs to another node or cluster. */
    public static void formatNew(NodeConfig config, String clusterId) throws CommandException {
        refuseKafkasData(config);
        DirectoryFormatter formatter = new DirectoryFormatter(OsDisk.INSTANCE, SystemRandomness.INSTANCE,
                config.nodeId(), clusterId);
        try {
            for (Path directory : formatter.unformatted(directories(config), true))
                formatter.format(directory);
        } catch (IOException e) {
            throw new CommandException(
                    "Failed to format %s: %s".formatted(directories(config), IoReason.of(e)), e);
        }
    }

    static void refuseKafkasData(NodeConfig config) throws CommandException {
        Optional<String> foreign = KafkaDirectories.refusal(OsDisk.INSTANCE, directories(config));
        if (foreign.isPresent())
            throw new CommandException(foreign.get());
    }

    /** Returns whether a directory was formatted, or has a metadata log. */
    public static boolean hasData(Path directory) {
        return Files.exists(directory.resolve(MetaProperties.FILE_NAME))
                || Files.exists(directory.resolve(SegmentLogStorage.DIRECTORY_NAME));
    }

    /** The log directories and that of the metadata log, each once and in order. */
    public static List<Path> directories(NodeConfig config) {
        TreeSet<Path> directories = new TreeSet<>(config.logDirs());
        directories.add(config.metadataLogDir());
        return new ArrayList<>(directories);
    }
}

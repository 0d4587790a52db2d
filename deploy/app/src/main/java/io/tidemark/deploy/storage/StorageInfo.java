package io.tidemark.deploy.storage;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import io.tidemark.common.port.Disk;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.system.OsDisk;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.MetaProperties;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows to which node and cluster the log directories belong, in the format of Kafka's tool. */
@Command(name = "info", description = "Shows a node's log directories and to which cluster they belong. The exit code is 1 if one is not "
        + "formatted, or belongs to another node.", footer = {"", "Example:",
            "  kafka-storage.sh info -c config/server.properties"})
final class StorageInfo extends ConsoleCommand {
    @Option(names = {"-c",
        "--config"}, paramLabel = "FILE", required = true, description = "The node's server.properties.")
    private Path file;

    @Override
    public Integer call() throws CommandException {
        Disk disk = OsDisk.INSTANCE;
        List<String> found = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        MetaProperties first = null;
        for (Path directory : KafkaStorage.directories(PropertiesFile.readNode(file))) {
            MetaProperties identity = identity(disk, directory, found, problems);
            if (first == null)
                first = identity;
            else if (identity != null)
                compare(first, identity, problems);
        }
        printList(out(), found.size() == 1 ? "Found log directory:" : "Found log directories:", found);
        if (first != null)
            out().println("Found metadata: {cluster.id=" + first.clusterId() + ", directory.id="
                    + first.directoryId()
                    + ", node.id=" + first.nodeId() + ", version=1}\n");
        printList(out(), problems.size() == 1 ? "Found problem:" : "Found problems:", problems);
        return problems.isEmpty() ? 0 : 1;
    }

    private static @Nullable MetaProperties identity(Disk disk, Path directory, List<String> found,
            List<String> problems) throws CommandException {
        try {
            if (!disk.exists(directory)) {
                problems.add(directory + " does not exist");
                return null;
            }
            found.add(directory.toString());
            MetaProperties identity = MetaProperties.read(disk, directory);
            if (identity == null)
                problems.add(directory + " is not formatted.");
            return identity;
        } catch (CorruptStateFileException e) {
            problems.add("The " + MetaProperties.FILE_NAME + " of " + directory + " is damaged: "
                    + e.getMessage());
            return null;
        } catch (IOException e) {
            throw new CommandException(
                    "Failed to read the log directory " + directory + ": " + IoReason.of(e), e);
        }
    }

    private static void compare(MetaProperties first, MetaProperties other, List<String> problems) {
        if (!first.clusterId().equals(other.clusterId()))
            problems.add("The directories belong to the clusters " + first.clusterId() + " and "
                    + other.clusterId());
        if (first.nodeId() != other.nodeId())
            problems.add("The directories belong to the nodes " + first.nodeId() + " and " + other.nodeId());
    }

    private static void printList(PrintWriter out, String heading, List<String> lines) {
        if (lines.isEmpty())
            return;
        out.println(heading);
        lines.forEach(line -> out.println("  " + line));
        out.println();
    }
}

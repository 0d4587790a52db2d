package io.tidemark.deploy.storage;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.common.config.NodeConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    /** The log directories and that of the metadata log, each once and in order. */
    static List<Path> directories(NodeConfig config) {
        TreeSet<Path> directories = new TreeSet<>(config.logDirs());
        directories.add(config.metadataLogDir());
        return new ArrayList<>(directories);
    }
}

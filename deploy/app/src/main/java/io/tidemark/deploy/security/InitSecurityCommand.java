package io.tidemark.deploy.security;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.ShellWord;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the files of a new cluster, or those of nodes that are added. */
@Command(name = "init", description = "Writes what a cluster with TLS on all connections needs: a certificate authority, a "
        + "certificate and a server.properties for each node, and the administrator's password. "
        + "Existing files are kept, so run it again after an interruption, or with more nodes to "
        + "add them.", footer = {"", "Examples:",
            "  tidemark security init kafka-1 kafka-2 kafka-3 --install-dir /etc/tidemark",
            "  tidemark security init 127.0.0.1:9092 127.0.0.1:9192 127.0.0.1:9292"})
final class InitSecurityCommand extends ConsoleCommand {
    @Mixin
    private SecurityOptions options;

    @Parameters(paramLabel = "[ID=]HOST[:PORT][,HOST..]", arity = "1..*", description = "The nodes, in the order of their ids. PORT is for clients (default: "
            + PlannedNode.DEFAULT_PORT
            + "), the three after it for controllers, brokers and the health check, the one 312 above it for metrics, and the one 1011 below it for HTTP. More hosts are other names and addresses of the node.")
    private List<String> nodes;

    @Option(names = "--install-dir", paramLabel = "DIR", description = "Where the files of a node will be on its machine (default: where they are written).")
    private @Nullable Path machineDirectory;

    @Option(names = "--data-dir", paramLabel = "DIR", description = "Where a node keeps its data (default: data, beside its files).")
    private @Nullable Path dataDirectory;

    @Option(names = "--new-cluster", description = "Form a new cluster, although the nodes look like further ones of a cluster that exists.")
    private boolean newCluster;

    @Option(names = "--dry-run", description = "Write nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CommandException {
        List<PlannedNode> planned = PlannedNode.parse(nodes);
        Path chosenMachine = machineDirectory;
        Path chosenData = dataDirectory;
        Function<PlannedNode, Path> files = node -> chosenMachine != null ? chosenMachine
                : options.directory.resolve(ClusterFiles.directoryName(node)).toAbsolutePath().normalize();
        ClusterFiles clusterFiles = new ClusterFiles(options.directory, planned,
                new ClusterFiles.Options(files,
                        node -> chosenData != null ? chosenData : files.apply(node).resolve("data"),
                        options.validity, newCluster, dryRun),
                SystemClock.INSTANCE, SystemRandomness.INSTANCE);
        try {
            print(clusterFiles.complete(), clusterFiles.notes());
        } catch (IOException e) {
            throw new CommandException("Failed to write the files in " + options.directory + ": " + e, e);
        }
        return 0;
    }

    private void print(List<ClusterFiles.Entry> entries, Collection<String> notes) {
        Table table = new Table("FILE", "", "CONTENT");
        entries.forEach(each -> table.row(options.directory.resolve(each.name()),
                !each.isNew() ? "exists" : dryRun ? "missing" : "new", each.purpose()));
        table.print(out(), "");
        notes.forEach(each -> out().println(ConsoleText.sanitize(each)));
        if (dryRun)
            return;
        if (machineDirectory == null)
            out().println("Next: run 'tidemark node "
                    + ShellWord.of(options.directory.resolve("node-N/server.properties"))
                    + "' for each node N");
        else
            out().println("Next: copy the content of each node's directory to " + machineDirectory
                    + " on its machine, and run 'tidemark node " + ShellWord.of(machineDirectory)
                    + "/server.properties' there");
    }
}

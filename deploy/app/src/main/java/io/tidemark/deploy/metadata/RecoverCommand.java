package io.tidemark.deploy.metadata;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.deploy.container.ContainerNode;
import io.tidemark.deploy.node.NodeProcess;
import io.tidemark.deploy.output.FileCommand;
import io.tidemark.deploy.recover.NodeRecovery;
import io.tidemark.deploy.recover.RecoveryResult;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one step of a {@link NodeRecovery}. */
@Command(name = "recover", description = "Makes a new quorum on stopped nodes, after most controllers have lost their "
        + "disks. Requires --yes.", footer = {"", "Example, each step on all nodes before the next:",
            "  tidemark quorum recover server.properties --reports reports --prepare",
            "  (copy each node's report to all others)",
            "  tidemark quorum recover server.properties --reports reports --dry-run",
            "  tidemark quorum recover server.properties --reports reports --yes"})
final class RecoverCommand extends FileCommand {
    record StepOutcome(String outcome) {}

    @Parameters(paramLabel = "FILE", description = "The node's server.properties.")
    private Path file;

    @Option(names = "--override", paramLabel = "KEY=VALUE", description = "Overrides a value of the file; may be repeated.")
    private Map<String, String> overrides = Map.of();

    @Option(names = "--reports", paramLabel = "FOLDER", description = "The folder with the reports of all nodes. Without it, "
            + "only this node's disks are read, and it becomes the only voter.")
    private @Nullable Path reports;

    @Option(names = "--without", paramLabel = "N", split = ",", description = "Nodes that are gone. Records that only "
            + "they have are lost, even if they return.")
    private List<Integer> without = List.of();

    @Option(names = "--prepare", description = "Writes this node's report, and keeps the node from starting.")
    private boolean isPrepare;

    @Option(names = "--undo", description = "Cancels --prepare, so that the node starts as before.")
    private boolean isUndo;

    @Option(names = "--dry-run", description = "Show the new quorum and what may be out of date; change nothing.")
    private boolean isDryRun;

    @Option(names = "--yes", description = "Confirm that the former quorum is replaced.")
    private boolean isSure;

    @Option(names = "--json", description = "Prints the result as one line of JSON.")
    private boolean isJson;

    @Override
    protected int run() throws CommandException {
        if (Stream.of(isPrepare, isUndo, isDryRun || isSure).filter(each -> each).count() > 1)
            throw usageError("--prepare and --undo cannot be combined with each other, --dry-run or --yes");
        if (isPrepare && reports == null)
            throw usageError("--prepare needs --reports");
        Path folder = reports == null ? null : reports.toAbsolutePath();
        try {
            NodeRecovery recovery = new NodeRecovery(OsDisk.INSTANCE, config(), SystemRandomness.INSTANCE);
            if (isUndo)
                print(recovery.undo());
            else if (isPrepare)
                print(recovery.prepare(Objects.requireNonNull(folder)));
            else
                conclude(recovery.recover(folder, Set.copyOf(without), isDryRun || !isSure));
            return 0;
        } catch (ConfigException | CorruptStateFileException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandException(IoReason.of(e)
                    + ". The step is not complete: check the node's directories and the folder of reports, and repeat it",
                    e);
        }
    }

    private NodeConfig config() throws IOException, CommandException, ConfigException {
        ContainerNode container = ContainerNode.detect();
        if (container != null)
            container.configure(file, overrides);
        return NodeProcess.configLoader().load(file, overrides).config();
    }

    private void print(String outcome) {
        if (isJson)
            new JsonLines(out()).write(new StepOutcome(outcome));
        else
            out().println(outcome);
    }

    private void conclude(RecoveryResult result) throws CommandException {
        if (isJson)
            new JsonLines(out()).write(result);
        else
            result.print(out());
        if (!isDryRun && !isSure)
            throw new CommandException("If most of the former controllers can be started, start them instead;"
                    + " add --yes to replace them");
    }
}

package io.tidemark.deploy.metadata;

import io.tidemark.broker.node.KeyStoreChecks;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.ZooKeeperFile;
import io.tidemark.common.sasl.LoginChecks;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.system.OsDisk;
import io.tidemark.deploy.adopt.Adoption;
import io.tidemark.deploy.adopt.AdoptionResult;
import io.tidemark.deploy.adopt.ReportFolder;
import io.tidemark.deploy.node.NodeProcess;
import io.tidemark.deploy.output.FileCommand;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one step of an {@link Adoption}. */
@Command(name = "adopt", description = "Takes over the directories of a stopped Kafka node (KRaft, 3.9 to 4.4), without copying its logs.", footer = {
    "", "Example, each step on all nodes before the next:", "  tidemark adopt server.properties --dry-run",
    "  tidemark adopt server.properties --reports reports --prepare",
    "  (copy each node's report to all others)",
    "  tidemark adopt server.properties --reports reports"})
public final class AdoptCommand extends FileCommand {
    record Undone(String outcome) {}

    @Parameters(paramLabel = "FILE", description = "The node's server.properties.")
    private Path file;

    @Option(names = "--override", paramLabel = "KEY=VALUE", description = "Overrides a value of the file; may be repeated.")
    private Map<String, String> overrides = Map.of();

    @Option(names = "--reports", paramLabel = "FOLDER", description = "The folder with the reports of all nodes. A cluster of one node needs none.")
    private @Nullable Path reports;

    @Option(names = "--prepare", description = "Keeps Kafka from starting again, and writes this node's report.")
    private boolean isPrepare;

    @Option(names = "--undo", description = "Gives the directories back to Kafka, unless Tidemark has run on them.")
    private boolean isUndo;

    @Option(names = "--dry-run", description = "Only check. Without other options this works while Kafka runs.")
    private boolean isDryRun;

    @Option(names = "--json", description = "Prints the result as one line of JSON.")
    private boolean isJson;

    @Override
    protected int run() throws CommandException {
        if (isPrepare && (reports == null || isUndo))
            throw usageError("--prepare needs --reports, and cannot be combined with --undo");
        try {
            ConfigLoader.Loaded loaded = NodeProcess.configLoader().load(file, overrides);
            if (loaded.warnings().contains(ZooKeeperFile.EXPLANATION))
                throw new CommandException(ZooKeeperFile.EXPLANATION);
            if (isDryRun && !isUndo) {
                new LoginChecks(loaded.config(), OsDisk.INSTANCE).run();
                KeyStoreChecks.run(loaded.config());
            }
            Adoption adoption = new Adoption(OsDisk.INSTANCE, loaded.config(), line -> {
                err().println(line);
                err().flush();
            });
            if (isUndo)
                undo(adoption);
            else if (isJson)
                new JsonLines(out()).write(advance(adoption));
            else
                advance(adoption).print(out());
            return 0;
        } catch (ConfigException | CorruptStateFileException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandException(
                    IoReason.of(e) + ". The step is not complete: check the log directories and"
                            + " the folder of reports, and repeat it",
                    e);
        }
    }

    private AdoptionResult advance(Adoption adoption)
            throws IOException, CorruptStateFileException, CommandException {
        if (isDryRun && (isPrepare || reports == null))
            return adoption.check();
        ReportFolder folder = reports == null ? null
                : new ReportFolder(OsDisk.INSTANCE, reports.toAbsolutePath());
        return isPrepare && folder != null ? adoption.prepare(folder) : adoption.adopt(folder, isDryRun);
    }

    private void undo(Adoption adoption) throws IOException, CorruptStateFileException, CommandException {
        adoption.undo(isDryRun);
        Undone result = new Undone(isDryRun ? "This node can go back to Kafka. Nothing was changed."
                : "The directories are Kafka's again. Delete the reports, and start Kafka once all nodes are back.");
        if (isJson)
            new JsonLines(out()).write(result);
        else
            out().println(result.outcome());
    }
}

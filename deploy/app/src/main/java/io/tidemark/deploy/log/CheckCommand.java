package io.tidemark.deploy.log;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.system.SystemClock;
import io.tidemark.deploy.output.FileCommand;
import io.tidemark.deploy.output.InspectedPath;
import io.tidemark.replication.inspect.LogTree;
import io.tidemark.replication.inspect.PartitionCheck;
import io.tidemark.replication.inspect.PartitionFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads all files of a log directory and reports damage. */
@Command(name = "check", exitCodeOnExecutionException = CheckCommand.EXIT_COULD_NOT, description = "Reads every batch, index entry and side file, and reports damage. Read-only, and safe "
        + "while a node runs. Exit code: 0 no damage, 1 damage found, 2 failed to read.", footer = {"",
            "Example:", "  tidemark log check data"})
final class CheckCommand extends FileCommand {
    static final int EXIT_DAMAGE = 1;
    static final int EXIT_COULD_NOT = 2;

    @Parameters(paramLabel = "DIR", description = "A log directory, or the directory of one partition.")
    private Path directory;

    @Option(names = "--json", description = "One JSON document.")
    private boolean json;

    private final Clock clock = SystemClock.INSTANCE;

    @Override
    protected int run() throws CommandException, IOException {
        long start = clock.monotonicNanos();
        LogTree tree = InspectedPath.of(directory).tree();
        CheckReport report = json ? new CheckReport.AsJson(tree, new JsonLines(out()))
                : new CheckReport.AsText(tree, out());
        ByteBuffer window = PartitionCheck.newWindow();
        for (PartitionFiles partition : tree.partitions()) check(partition, window, report);
        report.end(clock.monotonicNanos() - start);
        out().flush();
        CheckReport.Totals totals = report.totals();
        return totals.damageCount() > 0 ? EXIT_DAMAGE : totals.unread() > 0 ? EXIT_COULD_NOT : 0;
    }

    private static void check(PartitionFiles partition, ByteBuffer window, CheckReport report) {
        try {
            report.partition(new PartitionCheck(partition, window).run());
        } catch (IOException e) {
            report.unread(partition, IoReason.of(e));
        }
    }
}

package io.tidemark.cli.reassign;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.plan.PlanFile;
import io.tidemark.common.admin.plan.ReassignmentPlan;
import io.tidemark.common.admin.text.JsonLines;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Plans a reassignment, shows it, and writes it to a file. */
@Command(name = "plan", description = "Shows which replicas would move, and what each broker gains and loses. Changes nothing.", footer = {
    "", "Examples:", "  tidemark reassign plan --brokers 1,2,3,4 --out plan.json",
    "  tidemark reassign plan --topics orders --replicas 3"})
final class PlanCommand extends ConsoleCommand {
    @Mixin
    private ConnectionOptions options;

    @Mixin
    private PlanOptions plan;

    @Option(names = "--out", paramLabel = "FILE", description = "Write the plan to a file, for 'tidemark reassign run --plan' or Kafka's kafka-reassign-partitions.")
    private @Nullable Path file;

    @Option(names = "--json", description = "One JSON object per line: each partition that moves, then each broker.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        plan.check(spec.commandLine(), null);
        ObservedLayout observed;
        ReassignmentPlan planned;
        try (ClusterClient client = options.connect()) {
            observed = ObservedLayout.read(client);
            planned = plan.plan(observed, null, client, err());
        }
        PlanReport report = new PlanReport(observed.layout(), planned);
        if (file != null)
            PlanFile.write(file, planned);
        if (json) {
            JsonLines lines = new JsonLines(out());
            report.printJson(lines);
            planned.changes(observed.layout()).forEach(lines::write);
        } else if (planned.isEmpty()) {
            out().println("Nothing has to move");
        } else {
            report.print(out());
            out().println("This would move " + report.summary() + "; 'tidemark reassign run' "
                    + (file == null ? "with the same options" : "--plan " + file) + " does it");
        }
        return 0;
    }
}

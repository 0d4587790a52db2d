package io.tidemark.cli.reassign;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.ObservedLayout;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Carries out a plan, from a file or from the options of {@link PlanCommand}. */
@Command(name = "run", description = "Moves replicas as 'plan' shows with the same options, and waits until they have moved.", footer = {
    "", "Examples:", "  tidemark reassign run --brokers 1,2,3,4 --throttle 50MB",
    "  tidemark reassign run --plan plan.json"})
final class RunPlanCommand extends ConsoleCommand {
    @Mixin
    private ConnectionOptions options;

    @Mixin
    private PlanOptions plan;

    @Mixin
    private MoveOptions moves;

    @Option(names = {"--plan",
        "--reassignment-json-file"}, paramLabel = "FILE", description = "A plan of 'tidemark reassign plan --out' or of Kafka's kafka-reassign-partitions.")
    private @Nullable Path file;

    @Override
    public Integer call() throws CommandException {
        plan.check(spec.commandLine(), file);
        try (ClusterClient client = options.connect()) {
            ObservedLayout observed = ObservedLayout.read(client);
            PlanExecution execution = new PlanExecution(client, moves, spec.commandLine());
            if (file == null && !plan.namesReceivers())
                execution.noteAvoided(observed, Set.of());
            return execution.run(observed, plan.plan(observed, file, client, err())) ? 0 : 1;
        }
    }
}

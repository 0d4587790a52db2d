package io.tidemark.cli.brokers;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.reassign.BrokerDrain;
import io.tidemark.cli.reassign.BrokerDrain.ShownPlan;
import io.tidemark.cli.reassign.MoveOptions;
import io.tidemark.cli.reassign.PlanExecution;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.plan.PlanGoal;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Moves everything that a broker holds to the others, which share it evenly. */
@Command(name = "drain", description = "Cordons a broker, moves all its replicas and leaders to the others, and waits for completion. "
        + "The broker may be running or down.", footer = {"", "Example:",
            "  tidemark brokers drain 3 --throttle 50MB"})
final class DrainBrokerCommand extends ConnectingCommand {
    @Mixin
    private MoveOptions moves;

    @Parameters(paramLabel = "N", description = "The broker's node.id.")
    private int id;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient client = options.connect()) {
            ObservedLayout observed = ObservedLayout.read(client);
            BrokerSummary broker = BrokersCommand.find(observed, id);
            boolean isDone = new BrokerDrain(client, new PlanExecution(client, moves, spec.commandLine()))
                    .run(observed, Set.of(id), !moves.isDryRun(),
                            now -> ShownPlan.of(now.layout(), PlanGoal.without(now.layout(), Set.of(id))));
            if (isDone && moves.showsNextStep())
                out().println(BrokersCommand.nextStep(broker));
            return isDone ? 0 : 1;
        }
    }
}

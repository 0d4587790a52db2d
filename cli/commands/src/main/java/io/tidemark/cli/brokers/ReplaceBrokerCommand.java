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

/** Gives everything that one broker holds to another. */
@Command(name = "replace", description = "Moves all replicas of a broker to another one, in the same positions, and waits for "
        + "completion. The old broker may be running or down; the new one must be running.", footer = {"",
            "Example:",
            "  tidemark brokers replace 3 4"})
final class ReplaceBrokerCommand extends ConnectingCommand {
    @Mixin
    private MoveOptions moves;

    @Parameters(index = "0", paramLabel = "OLD", description = "The node.id of the broker to replace.")
    private int old;

    @Parameters(index = "1", paramLabel = "NEW", description = "The node.id of the replacement.")
    private int replacement;

    @Override
    public Integer call() throws CommandException {
        if (old == replacement)
            throw usageError("A broker cannot replace itself; give the new one a node.id of its own");
        try (ClusterClient client = options.connect()) {
            ObservedLayout observed = ObservedLayout.read(client);
            BrokerSummary broker = BrokersCommand.find(observed, old);
            if (!observed.layout().running().contains(replacement))
                throw new CommandException("Broker " + replacement + " is not running; start it first");
            boolean isDone = new BrokerDrain(client, new PlanExecution(client, moves, spec.commandLine()))
                    .run(observed, Set.of(old), !moves.isDryRun(), now -> ShownPlan.of(now.layout(),
                            PlanGoal.replace(now.layout(), old, replacement)));
            if (isDone && moves.showsNextStep())
                out().println(BrokersCommand.nextStep(broker));
            return isDone ? 0 : 1;
        }
    }
}

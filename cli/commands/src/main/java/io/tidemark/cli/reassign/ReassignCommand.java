package io.tidemark.cli.reassign;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands about reassignments. */
@Command(name = "reassign", description = "Moves replicas between brokers.", subcommands = {PlanCommand.class,
    RunPlanCommand.class, WatchCommand.class, CancelCommand.class}, footer = {"", "Example:",
        "  tidemark reassign plan --brokers 1,2,3,4"})
public final class ReassignCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Specify a subcommand: plan, run, watch or cancel");
    }
}

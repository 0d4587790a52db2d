package io.tidemark.cli.reassign;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about reassignments. */
@Command(name = "reassign", description = "Moves replicas between brokers.", subcommands = {PlanCommand.class,
    RunPlanCommand.class, MovePartitionCommand.class, WatchCommand.class, CancelCommand.class}, footer = {"",
        "Example:",
        "  tidemark reassign plan --brokers 1,2,3,4"})
public final class ReassignCommand extends CommandGroup {}

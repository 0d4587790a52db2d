package io.tidemark.cli.elect;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands that elect leaders. */
@Command(name = "elect", description = "Elects leaders of partitions.", subcommands = {
    ElectPreferredCommand.class, ElectUncleanCommand.class}, footer = {"", "Example:",
        "  tidemark elect preferred"})
public final class ElectCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Specify a subcommand: preferred or unclean");
    }
}

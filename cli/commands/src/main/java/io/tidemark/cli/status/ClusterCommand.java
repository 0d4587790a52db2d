package io.tidemark.cli.status;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands about the whole cluster. */
@Command(name = "cluster", description = "Shows the state of the cluster.", subcommands = ClusterStatusCommand.class, footer = {
    "", "Example:", "  tidemark cluster status"})
public final class ClusterCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Specify a subcommand: status");
    }
}

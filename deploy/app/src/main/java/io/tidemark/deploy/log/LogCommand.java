package io.tidemark.deploy.log;

import io.tidemark.cli.scrub.ScrubCommand;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The group of commands about logs: on log directories, without a node, and of running nodes. */
@Command(name = "log", description = "Inspects log directories, also those of a running node.", subcommands = {
    CheckCommand.class, DumpCommand.class, OffsetsCommand.class,
    AppendCommand.class, ScrubCommand.class}, footer = {"", "Example:", "  tidemark log check data"})
public final class LogCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Fails, since a subcommand is required. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(),
                "Specify a subcommand: check, dump, offsets, append or scrub");
    }
}

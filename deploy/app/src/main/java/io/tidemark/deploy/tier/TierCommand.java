package io.tidemark.deploy.tier;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands about remote storage. */
@Command(name = "tier", description = "Shows what is in remote storage, cleans it up, repairs it, and restores topics from it.", subcommands = {
    TierStatusCommand.class, SweepCommand.class, RepairCommand.class, RestoreCommand.class}, footer = {"",
        "Examples:",
        "  tidemark tier status orders", "  tidemark tier sweep --dry-run",
        "  tidemark tier restore --dry-run"})
public final class TierCommand implements Callable<Integer> {
    /** The exit code of a command that could do only a part of its work. */
    static final int INCOMPLETE = 2;

    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(),
                "Specify a subcommand: status, sweep, repair or restore");
    }
}

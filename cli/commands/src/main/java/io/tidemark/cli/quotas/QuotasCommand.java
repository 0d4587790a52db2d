package io.tidemark.cli.quotas;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands about quotas. */
@Command(name = "quotas", description = "Lists, sets and removes client quotas, and shows throttled clients.", subcommands = {
    ListQuotasCommand.class, SetQuotasCommand.class, RemoveQuotasCommand.class}, footer = {"", "Example:",
        "  tidemark quotas set --user ann producer_byte_rate=5MB"})
public final class QuotasCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Specify a subcommand: list, set or remove");
    }
}

package io.tidemark.cli.records;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands about records. */
@Command(name = "records", description = "Deletes records.", subcommands = DeleteRecordsCommand.class, footer = {
    "", "Example:", "  tidemark records delete orders --before 30d --dry-run"})
public final class RecordsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Specify a subcommand: delete");
    }
}

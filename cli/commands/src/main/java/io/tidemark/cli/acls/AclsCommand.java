package io.tidemark.cli.acls;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands about ACLs. */
@Command(name = "acls", description = "Lists, adds and removes ACLs.", subcommands = {
    ListAclsCommand.class,
    AddAclsCommand.class, RemoveAclsCommand.class}, footer = {"", "Example:",
        "  tidemark acls add --user ann --consumer --topic orders --group billing"})
public final class AclsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Specify a subcommand: list, add or remove");
    }
}

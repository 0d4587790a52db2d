package io.tidemark.cli.acls;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands about ACLs. */
@Command(name = "acls", description = "Shows and changes who may do what.", subcommands = {
    ListAclsCommand.class,
    AddAclsCommand.class, RemoveAclsCommand.class}, footer = {"", "Example:",
        "  tidemark acls add --user ann --consumer --topic orders --group billing"})
public final class AclsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Say which: list, add or remove");
    }
}

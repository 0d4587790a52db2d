package io.tidemark.cli.users;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands about users. */
@Command(name = "users", description = "Shows and changes the users who log in with a password (SASL/SCRAM).", subcommands = {
    ListUsersCommand.class, AddUserCommand.class, SetPasswordCommand.class,
    RemoveUserCommand.class}, footer = {"", "Example:", "  tidemark users add ann --generate"})
public final class UsersCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(),
                "Specify a subcommand: list, add, set-password or remove");
    }
}

package io.tidemark.cli.users;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about users. */
@Command(name = "users", description = "Shows and changes the users who log in with a password (SASL/SCRAM).", subcommands = {
    ListUsersCommand.class, AddUserCommand.class, SetPasswordCommand.class,
    RemoveUserCommand.class}, footer = {"", "Example:", "  tidemark users add ann --generate"})
public final class UsersCommand extends CommandGroup {}

package io.tidemark.cli.acls;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about ACLs. */
@Command(name = "acls", description = "Lists, adds and removes ACLs.", subcommands = {
    ListAclsCommand.class,
    AddAclsCommand.class, RemoveAclsCommand.class}, footer = {"", "Example:",
        "  tidemark acls add --user ann --consumer --topic orders --group billing"})
public final class AclsCommand extends CommandGroup {}

package io.tidemark.cli.backup;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands for backups. */
@Command(name = "backup", description = "Makes, verifies and restores the restore points of a running cluster.", subcommands = {
    BackupStatusCommand.class, ListPointsCommand.class, CreatePointCommand.class, VerifyPointCommand.class,
    RestorePointCommand.class, ExpirePointsCommand.class}, footer = {"", "Example:",
        "  tidemark backup restore --at 2h --topic orders --as orders-before"})
public final class BackupCommand extends CommandGroup {}

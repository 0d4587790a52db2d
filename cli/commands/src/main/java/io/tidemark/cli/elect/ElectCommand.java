package io.tidemark.cli.elect;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands that elect leaders. */
@Command(name = "elect", description = "Elects leaders of partitions.", subcommands = {
    ElectPreferredCommand.class, ElectUncleanCommand.class}, footer = {"", "Example:",
        "  tidemark elect preferred"})
public final class ElectCommand extends CommandGroup {}

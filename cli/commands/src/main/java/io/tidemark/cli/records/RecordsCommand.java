package io.tidemark.cli.records;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about records. */
@Command(name = "records", description = "Deletes records.", subcommands = DeleteRecordsCommand.class, footer = {
    "", "Example:", "  tidemark records delete orders --before 30d --dry-run"})
public final class RecordsCommand extends CommandGroup {}

package io.tidemark.cli.quotas;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about quotas. */
@Command(name = "quotas", description = "Lists, sets and removes client quotas, and shows throttled clients.", subcommands = {
    ListQuotasCommand.class, SetQuotasCommand.class, RemoveQuotasCommand.class}, footer = {"", "Example:",
        "  tidemark quotas set --user ann producer_byte_rate=5MB"})
public final class QuotasCommand extends CommandGroup {}

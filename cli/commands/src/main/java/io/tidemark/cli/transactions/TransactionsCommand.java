package io.tidemark.cli.transactions;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about transactions. */
@Command(name = "transactions", description = "Lists, describes and aborts transactions.", subcommands = {
    ListTransactionsCommand.class, DescribeTransactionCommand.class,
    AbortTransactionCommand.class}, footer = {"", "Example:", "  tidemark transactions list --open-for 1m"})
public final class TransactionsCommand extends CommandGroup {}

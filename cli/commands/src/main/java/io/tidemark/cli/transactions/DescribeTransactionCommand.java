package io.tidemark.cli.transactions;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows one transactional id. */
@Command(name = "describe", description = "Shows since when a transaction is open, and in which partitions.", footer = {
    "", "Example:", "  tidemark transactions describe billing-1"})
final class DescribeTransactionCommand extends ConnectingCommand {
    @Parameters(paramLabel = "ID", description = "The transactional id.")
    private String id;

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        TransactionFacts transaction = options.query(cluster -> TransactionFacts.read(cluster, id));
        if (json)
            new JsonLines(out()).write(transaction);
        else
            transaction.print(out());
        return 0;
    }
}

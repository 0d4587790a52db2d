package io.tidemark.cli.transactions;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Aborts a transaction by fencing its producer. */
@Command(name = "abort", description = "Aborts an open transaction, and fences its producer, which must then be restarted. Without --yes it only shows the transaction.", footer = {
    "", "Example:", "  tidemark transactions abort billing-1 --yes"})
final class AbortTransactionCommand extends ConnectingCommand {
    @Parameters(paramLabel = "ID", description = "The transactional id.")
    private String id;

    @Option(names = "--yes", description = "Confirm that its records are discarded.")
    private boolean isSure;

    @Option(names = "--dry-run", description = "Only show the transaction.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient cluster = options.connect()) {
            TransactionFacts transaction = TransactionFacts.read(cluster, id);
            transaction.print(out());
            if (!transaction.isUndecided())
                throw new CommandException("Nothing was aborted: only a transaction that is Ongoing can be");
            if (!isSure && !isDryRun)
                throw new CommandException(
                        "Nothing was aborted: this would discard its records and fence its producer; add --yes to confirm");
            if (!isDryRun)
                cluster.await(cluster.admin().fenceProducers(List.of(id)).all());
        }
        out().println(isDryRun ? "This would abort it" : "Fenced the producer, and aborted what it had open");
        return 0;
    }
}

package io.tidemark.cli.transactions;

import io.tidemark.cli.Converters;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists transactional ids. */
@Command(name = "list", aliases = "ls", description = "Lists the transactional ids and their states.", footer = {
    "", "Example:", "  tidemark transactions list --open-for 1m"})
final class ListTransactionsCommand extends ConnectingCommand {
    private record TransactionLine(String transactionalId, String state, long producerId) {}

    @Option(names = "--open-for", paramLabel = "TIME", converter = Converters.ToDuration.class, description = "Only transactions that have been open for this long, such as 1m.")
    private @Nullable Duration openFor;

    @Option(names = "--json", description = "One JSON object per line.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        ListTransactionsOptions filter = openFor == null ? new ListTransactionsOptions()
                : new ListTransactionsOptions().filterOnDuration(openFor.toMillis())
                        .filterStates(TransactionFacts.OPEN);
        List<TransactionLine> lines = options
                .query(cluster -> cluster.await(cluster.admin().listTransactions(filter).all())).stream()
                .map(each -> new TransactionLine(each.transactionalId(), each.state().toString(),
                        each.producerId()))
                .sorted(Comparator.comparing(TransactionLine::transactionalId)).toList();
        if (json) {
            lines.forEach(new JsonLines(out())::write);
            return 0;
        }
        Table table = new Table("TRANSACTIONAL ID", "STATE", "PRODUCER ID");
        lines.forEach(
                each -> table.row(each.transactionalId(), each.state(), Long.toString(each.producerId())));
        table.print(out(), "");
        out().println(ConsoleText.count(lines.size(), "transactional id"));
        return 0;
    }
}

package io.tidemark.cli.brokers;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.plan.BrokerStorage;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the brokers with what they hold. */
@Command(name = "list", aliases = "ls", description = "Lists the brokers with their replicas and free disk space.", footer = {
    "", "Example:", "  tidemark brokers list"})
final class ListBrokersCommand extends ConnectingCommand {
    @Option(names = "--json", description = "One JSON object per line for each broker.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        List<BrokerSummary> brokers = options.query(client -> BrokerSummary.of(ObservedLayout.read(client)));
        if (json) {
            brokers.stream().map(BrokerJson::of).forEach(new JsonLines(out())::write);
            return 0;
        }
        Table table = new Table("BROKER", "STATE", "ADDRESS", "RACK", "LEADS", "REPLICAS", "OUT OF SYNC",
                "SIZE",
                "DISK FREE", "CORDONED");
        for (BrokerSummary each : brokers)
            table.row(each.id(), each.state().text(), each.address(), each.rack(), each.leaders(),
                    each.replicas(),
                    each.outOfSyncCount(), size(each.storage()), free(each.storage()),
                    each.isCordoned() ? "yes" : null);
        table.print(out(), "");
        return 0;
    }

    private static @Nullable String size(@Nullable BrokerStorage storage) {
        return storage == null ? null : DataSize.format(storage.bytes());
    }

    private static @Nullable String free(@Nullable BrokerStorage storage) {
        return storage == null || storage.usableBytes().isEmpty() ? null
                : DataSize.format(storage.usableBytes().getAsLong());
    }
}

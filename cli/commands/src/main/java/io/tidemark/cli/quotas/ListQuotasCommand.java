package io.tidemark.cli.quotas;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.QuotaEntities;
import io.tidemark.common.admin.access.QuotaValue;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.Table;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists quotas, or the clients that exceed theirs. */
@Command(name = "list", aliases = "ls", description = {
    "Lists all quotas, or the clients that exceed theirs now.",
    "With --throttled it exits with 2 if a broker does not answer."}, footer = {"", "Examples:",
        "  tidemark quotas list", "  tidemark quotas list --throttled"})
final class ListQuotasCommand extends ConnectingCommand {
    /** One quota. */
    private record Quota(ClientQuotaEntity entity, String key, double value) {
        String whose() {
            return QuotaEntities.describe(entity);
        }
    }

    @Option(names = "--throttled", description = "Show the clients that each broker is throttling now.")
    private boolean throttled;

    @Option(names = "--json", description = "One JSON object per line for each quota or client.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        if (throttled) {
            ThrottledClients found = options.query(ThrottledClients::read);
            if (json)
                found.printJson(out());
            else
                found.print(out());
            return found.report(err());
        }
        List<Quota> quotas = quotas();
        if (json)
            printJson(quotas, out());
        else
            print(quotas, out());
        return 0;
    }

    private List<Quota> quotas() throws CommandException {
        Map<ClientQuotaEntity, Map<String, Double>> all = options.query(QuotaEntities::all);
        List<Quota> quotas = new ArrayList<>();
        all.forEach((entity, values) -> values
                .forEach((key, value) -> quotas.add(new Quota(entity, key, value))));
        quotas.sort(Comparator.comparing(Quota::whose).thenComparing(Quota::key));
        return quotas;
    }

    private static void print(List<Quota> quotas, PrintWriter out) {
        Table table = new Table("FOR", "QUOTA", "VALUE");
        quotas.forEach(
                each -> table.row(each.whose(), each.key(), QuotaValue.format(each.key(), each.value())));
        table.print(out, "");
        out.println(quotas.isEmpty() ? "No quotas" : ConsoleText.count(quotas.size(), "quota"));
    }

    private static void printJson(List<Quota> quotas, PrintWriter out) {
        record Line(@Inline Map<String, @Nullable String> entity, String quota, double value) {}
        JsonLines lines = new JsonLines(out);
        quotas.forEach(
                each -> lines.write(new Line(QuotaEntities.json(each.entity()), each.key(), each.value())));
    }
}

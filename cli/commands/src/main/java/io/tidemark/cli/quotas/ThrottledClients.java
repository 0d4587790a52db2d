package io.tidemark.cli.quotas;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.QuotaValue;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.OmitNull;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.ClientsPart;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.ThrottledClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;

/**
 * The clients that exceed their quotas, by broker.
 *
 * @param clients by the broker's id
 * @param problems why some brokers are missing, in sentences
 * @param count how many clients there are in all; the brokers name only the first ones
 */
record ThrottledClients(Map<Integer, List<ThrottledClient>> clients, List<String> problems, long count) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int INCOMPLETE = 2;

    /** Asks all brokers. */
    static ThrottledClients read(ClusterClient cluster) throws CommandException {
        return of(cluster.nodeStatusClient().ask(cluster.brokers(),
                NodeStatusRequest.newBuilder().setIncludeThrottled(true).build(), TIMEOUT));
    }

    static ThrottledClients of(Map<Node, NodeStatusResult> results) {
        Map<Integer, List<ThrottledClient>> clients = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        long[] count = {0};
        results.forEach((node, result) -> {
            ClientsPart part = result.part(ClientsPart.class);
            if (part.hasThrottledClientCount()) {
                clients.put(node.id(), part.getThrottledClientsList());
                count[0] += part.getThrottledClientCount();
            } else {
                problems.add("Broker " + node.id() + (result instanceof NodeStatusResult.NotAnswered silent
                        ? " does not answer: " + ConsoleText.sanitize(silent.detail())
                        : " does not report throttled clients: it is Apache Kafka"));
            }
        });
        return new ThrottledClients(clients, problems, count[0]);
    }

    void print(PrintWriter out) {
        Table table = new Table("BROKER", "CLIENTS", "QUOTA", "LIMIT", "USED", "LAST DELAY", "FOR");
        clients.forEach((broker, ofBroker) -> ofBroker.forEach(each -> table.row(broker, describe(each),
                each.getQuota(), QuotaValue.format(each.getQuota(), each.getLimit()),
                each.hasUsage() ? QuotaValue.format(each.getQuota(), each.getUsage()) : null,
                ConsoleText.number(each.getDelayMs()) + " ms",
                Wording.duration(each.getSinceMs()))));
        table.print(out, "");
        out.println(count == 0 ? "No client exceeds a quota" : ConsoleText.count(count, "client"));
    }

    private static String describe(ThrottledClient client) {
        List<String> parts = new ArrayList<>();
        if (client.hasUser())
            parts.add("user " + client.getUser());
        if (client.hasClientId())
            parts.add("client " + client.getClientId());
        if (client.hasAddress())
            parts.add("address " + client.getAddress());
        return parts.isEmpty() ? "clients without an id" : String.join(", ", parts);
    }

    void printJson(PrintWriter out) {
        JsonLines lines = new JsonLines(out);
        clients.forEach((broker, ofBroker) -> ofBroker.forEach(each -> lines.write(json(broker, each))));
    }

    private static Record json(int broker, ThrottledClient client) {
        record Line(int broker, @OmitNull @Nullable String user, @OmitNull @Nullable String clientId,
                @OmitNull @Nullable String address, String quota, double limit,
                @OmitNull @Nullable Double usage, long delayMs, long sinceMs) {}
        return new Line(broker, client.hasUser() ? client.getUser() : null,
                client.hasClientId() ? client.getClientId() : null,
                client.hasAddress() ? client.getAddress() : null, client.getQuota(), client.getLimit(),
                client.hasUsage() ? (Double) client.getUsage() : null, client.getDelayMs(),
                client.getSinceMs());
    }

    /** Prints which brokers are missing; returns the exit code. */
    int report(PrintWriter err) {
        problems.forEach(err::println);
        return problems.isEmpty() ? 0 : INCOMPLETE;
    }
}

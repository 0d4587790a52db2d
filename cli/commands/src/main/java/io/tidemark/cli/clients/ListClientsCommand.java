package io.tidemark.cli.clients;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClients;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.ClientsRequest;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists connections, or the clients of a topic. */
@Command(name = "list", aliases = "ls", description = "Lists the connections, troubled and busy ones first, and failed logins. The exit code is 1 if a broker does not answer.", footer = {
    "", "Examples:", "  tidemark clients list --filter billing", "  tidemark clients list --topic orders"})
final class ListClientsCommand extends ConnectingCommand {
    @Option(names = "--topic", paramLabel = "NAME", description = "List who has written and read this topic instead, and when last.")
    private String topic = "";

    @Option(names = "--filter", paramLabel = "TEXT", description = "A part of the user, address, client id or library.")
    private String filter = "";

    @Option(names = "--troubled", description = "Only connections with a refused request, a failed write or a delay by a quota.")
    private boolean isOnlyTroubled;

    @Option(names = "--internal", description = "Include the connections of brokers and consoles.")
    private boolean withInternal;

    @Option(names = "--json", description = "One JSON object per line; that of a failed login has failedAgoMs.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        if (!topic.isEmpty() && (isOnlyTroubled || withInternal))
            throw usageError("--troubled and --internal select connections, which --topic does not list");
        ClusterClients clients = options
                .query(cluster -> ClusterClients.read(cluster, ClientsRequest.newBuilder().setTopic(topic)
                        .setFilter(filter).setOnlyTroubled(isOnlyTroubled).setIncludeInternal(withInternal)));
        if (json)
            Stream.<List<? extends Record>>of(clients.connections(), clients.failures(), clients.ofTopic())
                    .flatMap(List::stream).forEach(new JsonLines(out())::write);
        else if (topic.isEmpty())
            printConnections(clients);
        else
            printTopicClients(clients);
        clients.omissions().forEach(each -> err().println(ConsoleText.sanitize(each)));
        return clients.answers().missing().isEmpty() ? 0 : 1;
    }

    private void printConnections(ClusterClients clients) {
        Table table = new Table("BROKER", "USER", "ADDRESS", "CLIENT ID", "LIBRARY", "AGE", "IN/S", "OUT/S",
                "PROBLEM");
        clients.connections()
                .forEach(each -> table.row(each.broker(), each.user(), each.address(), each.clientId(),
                        each.software(), each.closed() ? "closed" : Wording.duration(each.ageMs()),
                        DataSize.format(each.bytesInPerSecond()), DataSize.format(each.bytesOutPerSecond()),
                        String.join("; ", each.problems())));
        table.print(out(), "");
        out().println(ConsoleText.count(clients.connections().size(), "connection"));
        clients.failures()
                .forEach(each -> out()
                        .println(ConsoleText.sanitize("Broker %d refused %s %s: %s".formatted(each.broker(),
                                each.address(), ClusterClients.ago(each.failedAgoMs()), each.reason()))));
    }

    private void printTopicClients(ClusterClients clients) {
        Table table = new Table("USER", "ADDRESS", "CLIENT ID", "LIBRARY", "WROTE", "READ");
        clients.ofTopic()
                .forEach(each -> table.row(each.user(), each.address(), each.clientId(), each.software(),
                        each.wroteAgoMs().map(ClusterClients::ago).orElse(null),
                        each.readAgoMs().map(ClusterClients::ago).orElse(null)));
        table.print(out(), "");
        out().println(ConsoleText.count(clients.ofTopic().size(), "client") + ". " + clients.memory());
    }
}

package io.tidemark.cli.clients;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.BrokerAnswers;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.status.DisconnectRequest;
import io.tidemark.common.status.DisconnectResult;
import io.tidemark.common.status.NodeCall;
import java.net.InetAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Closes connections of clients on all brokers. */
@Command(name = "disconnect", description = "Closes the connections that match all given options, also those over HTTP. Clients whose logins are still valid connect again. The exit code is 1 if a broker does not answer.", footer = {
    "", "Example:", "  tidemark clients disconnect --user billing"})
final class DisconnectClientsCommand extends ConnectingCommand {
    private static final String USER_TYPE = "User:";

    @Option(names = "--user", paramLabel = "NAME", description = "The whole name of the user.")
    private String user = "";

    @Option(names = "--address", paramLabel = "IP", description = "The client's IP address.")
    private String address = "";

    @Option(names = "--client-id", paramLabel = "ID", description = "The whole client id.")
    private String clientId = "";

    @Option(names = "--dry-run", description = "Only count the connections.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        if (user.isEmpty() && address.isEmpty() && clientId.isEmpty())
            throw usageError("Select connections with --user, --address or --client-id");
        DisconnectRequest request = DisconnectRequest.newBuilder()
                .setPrincipal(user.isEmpty() || user.startsWith(USER_TYPE) ? user : USER_TYPE + user)
                .setAddress(normalAddress()).setClientId(clientId).setDryRun(isDryRun).build();
        BrokerAnswers<DisconnectResult> answers = options
                .query(cluster -> BrokerAnswers.call(cluster, NodeCall.DISCONNECT, request));
        int count = answers.byBroker().values().stream().mapToInt(DisconnectResult::getConnectionCount).sum();
        out().println((isDryRun ? "This would close " : "Closed ") + ConsoleText.count(count, "connection"));
        answers.missing().forEach(each -> err().println(ConsoleText.sanitize(each)));
        return answers.missing().isEmpty() ? 0 : 1;
    }

    /** An IPv6 address can be written in several ways. */
    private String normalAddress() {
        try {
            return address.isEmpty() ? "" : InetAddress.ofLiteral(address).getHostAddress();
        } catch (IllegalArgumentException _) {
            throw usageError("--address must be an IP address, as 'tidemark clients list' shows it");
        }
    }
}

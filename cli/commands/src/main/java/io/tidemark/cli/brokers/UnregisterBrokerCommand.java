package io.tidemark.cli.brokers;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.cluster.ClusterClient;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.layout.ObservedLayout;
import io.tidemark.cli.show.ConsoleText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a broker that is stopped and holds nothing from the cluster. */
@Command(name = "unregister", description = "Unregisters a broker that is stopped and has no replicas.", footer = {
    "", "Example:", "  tidemark brokers unregister 3"})
final class UnregisterBrokerCommand extends ConnectingCommand {
    @Parameters(paramLabel = "N", description = "The broker's node.id.")
    private int id;

    @Option(names = "--dry-run", description = "Validate only; change nothing.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient client = options.connect()) {
            check(BrokersCommand.find(ObservedLayout.read(client), id));
            if (!isDryRun)
                client.await(client.admin().unregisterBroker(id).all());
        }
        out().println(
                isDryRun ? "This would unregister broker " + id : "Unregistered broker " + id);
        return 0;
    }

    private void check(BrokerSummary broker) throws CommandException {
        if (broker.replicas() > 0)
            throw new CommandException(
                    "Broker %d still holds %s; 'tidemark brokers drain %d' moves them".formatted(id,
                            ConsoleText.count(broker.replicas(), "replica"), id));
        if (broker.state() == BrokerSummary.State.RUNNING)
            throw new CommandException("Broker " + id + " is running; stop it first");
    }
}

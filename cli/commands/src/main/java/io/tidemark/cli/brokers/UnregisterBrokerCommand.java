package io.tidemark.cli.brokers;

import io.tidemark.cli.Converters;
import io.tidemark.cli.cluster.ClusterWait;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.cluster.KeptReplicaLoss;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.text.ConsoleText;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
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

    @Option(names = "--if-exists", description = "Succeed if the cluster has no such broker.")
    private boolean mayBeAbsent;

    @Option(names = "--wait", paramLabel = "TIME", converter = Converters.ToDuration.class, description = "Keep trying for this long, such as 60s, while the broker is stopping.")
    private Duration patience = Duration.ZERO;

    @Override
    public Integer call() throws CommandException {
        String outcome = ClusterWait.until(() -> options.change(this::unregister), _ -> Optional.empty(),
                patience, err());
        out().println(outcome);
        return 0;
    }

    private String unregister(ClusterClient client) throws CommandException {
        ObservedLayout observed = ObservedLayout.read(client);
        if (observed.hiddenReplicas(id) > 0)
            throw new CommandException("Broker " + id
                    + " still holds replicas of topics that you may not describe; drain it as a user who may");
        String absent = "Broker " + id + " is not registered";
        if (mayBeAbsent && BrokerSummary.of(observed).stream().noneMatch(each -> each.id() == id))
            return absent;
        check(BrokersCommand.find(observed, id));
        checkDeletedTopics(client);
        if (isDryRun)
            return "This would unregister broker " + id;
        try {
            client.await(client.admin().unregisterBroker(id).all());
            return "Unregistered broker " + id;
        } catch (CommandException e) {
            if (mayBeAbsent && e.getCause() instanceof BrokerIdNotRegisteredException)
                return absent;
            throw e;
        }
    }

    /** A drain does not move their replicas. */
    private void checkDeletedTopics(ClusterClient client) throws CommandException {
        KeptReplicaLoss loss = DeletedTopicsClient.withoutBrokers(client, Set.of(id));
        Optional<String> objection = loss.objection();
        if (objection.isPresent())
            throw new CommandException(objection.get());
        loss.warning().ifPresent(err()::println);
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

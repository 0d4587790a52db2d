package io.tidemark.cli.brokers;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.reassign.Cordons;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.ObservedLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes the cordon of a drain. */
@Command(name = "uncordon", description = "Lets a drained broker get new replicas again.", footer = {"",
    "Example:", "  tidemark brokers uncordon 3"})
final class UncordonBrokerCommand extends ConnectingCommand {
    @Parameters(paramLabel = "N", description = "The broker's node.id.")
    private int id;

    @Option(names = "--dry-run", description = "Validate only; change nothing.")
    private boolean isDryRun;

    @Override
    public Integer call() throws CommandException {
        out().println(options.query(this::uncordon));
        return 0;
    }

    private String uncordon(ClusterClient client) throws CommandException {
        if (!BrokersCommand.find(ObservedLayout.read(client), id).isCordoned())
            return "Broker " + id + " is not cordoned";
        if (isDryRun)
            return "This would uncordon broker " + id;
        new Cordons(client).uncordon(id);
        return "Uncordoned broker " + id + "; 'tidemark balance' gives it its share of the replicas";
    }
}

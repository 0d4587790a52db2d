package io.tidemark.cli.brokers;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.health.read.SafetyReader;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks whether the cluster keeps working without a node. */
@Command(name = "can-stop", description = "Exits with 0 if stopping a node leaves each of its partitions min.insync.replicas "
        + "and the controllers a majority; otherwise with 1, and the reasons.", footer = {"", "Example:",
            "  tidemark brokers can-stop 3 --wait 60s"})
final class CanStopCommand extends SafetyCommand {
    @Parameters(paramLabel = "N", description = "The node.id of a broker or a controller.")
    private int id;

    @Option(names = "--accept-downtime", description = "Accept the outage of partitions with too few replicas, and of a quorum with too few voters, to survive any stop.")
    private boolean acceptsDowntime;

    @Override
    String operation() {
        return "stop node " + id;
    }

    @Override
    List<String> reasonsAgainst(SafetyReader reader) throws CommandException {
        return reader.withPartitionsOf(id).againstStopping(id, acceptsDowntime);
    }
}

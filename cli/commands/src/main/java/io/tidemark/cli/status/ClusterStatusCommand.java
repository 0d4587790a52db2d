package io.tidemark.cli.status;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.PollingPause;
import io.tidemark.cli.cluster.ClusterClient;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.Durations;
import io.tidemark.cli.health.ClusterDiagnosis;
import io.tidemark.cli.health.HealthFinding;
import io.tidemark.cli.health.ObservedCluster;
import io.tidemark.cli.health.read.ClusterReader;
import io.tidemark.cli.show.JsonLines;
import io.tidemark.cli.show.Progress;
import io.tidemark.common.port.SystemClock;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows nodes, controllers and partitions, and what is wrong with them. */
@Command(name = "status", description = "Shows nodes, controllers and partitions, and the cause and remedy of each problem. "
        + "Exits with 0 if the cluster is healthy, with 1 if not.", footer = {"", "Example:",
            "  tidemark cluster status"})
final class ClusterStatusCommand extends ConnectingCommand {
    /** The pause between two readings of {@code --wait}. */
    private static final int INTERVAL_MS = 500;

    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Option(names = "--wait", paramLabel = "TIME", converter = Durations.class, description = "Wait up to this long, such as 60s, until the cluster is healthy.")
    private Duration patience = Duration.ZERO;

    @Override
    public Integer call() throws CommandException {
        ObservedCluster cluster = read();
        ClusterDiagnosis diagnosis = ClusterDiagnosis.of(cluster);
        List<HealthFinding> findings = diagnosis.findings();
        if (json)
            new JsonLines(out()).write(StatusJson.of(cluster, diagnosis, findings));
        else
            new StatusText(cluster, diagnosis, findings).print(out());
        return HealthFinding.isWell(findings) ? 0 : 1;
    }

    /** Reads the cluster's state, again and again until it is healthy or the time of {@code --wait} has passed. */
    private ObservedCluster read() throws CommandException {
        long startNanos = SystemClock.INSTANCE.monotonicNanos();
        try (Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
            while (true) {
                boolean isLast = SystemClock.INSTANCE.monotonicNanos() - startNanos >= patience.toNanos();
                try (ClusterClient clusterClient = options.connect()) {
                    ObservedCluster cluster = new ClusterReader(clusterClient).readAll();
                    List<HealthFinding> findings = ClusterDiagnosis.of(cluster).findings();
                    if (isLast || HealthFinding.isWell(findings))
                        return cluster;
                    progress.update("Waiting: " + findings.getFirst().problem());
                } catch (CommandException e) {
                    if (isLast)
                        throw e;
                    progress.update("Waiting: " + e.getMessage());
                }
                PollingPause.ofMillis(INTERVAL_MS);
            }
        }
    }
}

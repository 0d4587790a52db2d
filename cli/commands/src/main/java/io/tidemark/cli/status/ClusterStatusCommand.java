package io.tidemark.cli.status;

import io.tidemark.cli.Converters;
import io.tidemark.cli.cluster.ClusterWait;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.health.ClusterDiagnosis;
import io.tidemark.common.admin.health.HealthFinding;
import io.tidemark.common.admin.health.ObservedCluster;
import io.tidemark.common.admin.health.read.ClusterReader;
import io.tidemark.common.admin.text.JsonLines;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows nodes, controllers and partitions, and what is wrong with them. */
@Command(name = "status", description = "Shows nodes, controllers and partitions, and the cause and remedy of each problem. "
        + "Exits with 0 if the cluster is healthy, with 1 if not.", footer = {"", "Example:",
            "  tidemark cluster status"})
final class ClusterStatusCommand extends ConnectingCommand {
    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Option(names = "--wait", paramLabel = "TIME", converter = Converters.ToDuration.class, description = "Wait up to this long, such as 60s, until the cluster is healthy.")
    private Duration patience = Duration.ZERO;

    @Override
    public Integer call() throws CommandException {
        ObservedCluster cluster = ClusterWait.until(
                () -> options.diagnose(client -> new ClusterReader(client).readAll()),
                ClusterStatusCommand::firstProblem, patience, err());
        ClusterDiagnosis diagnosis = ClusterDiagnosis.of(cluster);
        List<HealthFinding> findings = diagnosis.findings();
        if (json)
            new JsonLines(out()).write(StatusJson.of(cluster, diagnosis, findings));
        else
            new StatusText(cluster, diagnosis, findings).print(out());
        return HealthFinding.isWell(findings) ? 0 : 1;
    }

    private static Optional<String> firstProblem(ObservedCluster cluster) {
        List<HealthFinding> findings = ClusterDiagnosis.of(cluster).findings();
        return HealthFinding.isWell(findings) ? Optional.empty() : Optional.of(findings.getFirst().problem());
    }
}

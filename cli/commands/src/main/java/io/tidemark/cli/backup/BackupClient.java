package io.tidemark.cli.backup;

import io.tidemark.cli.Progress;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.port.SystemClock;
import io.tidemark.common.port.SystemRandomness;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.BackupStatus;
import io.tidemark.common.status.JobProgress;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.Node;

/** Sends the requests of one command to the broker that makes the restore points. */
final class BackupClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A poll is repeated so often before the broker counts as lost. */
    private static final int MAX_ATTEMPTS = 3;

    private final ClusterClient cluster;
    private final Node coordinator;

    /** The metadata lists the unfenced brokers, and the lowest one is the coordinator. */
    BackupClient(ClusterClient cluster) throws CommandException {
        this.cluster = cluster;
        coordinator = cluster.brokers().stream().filter(each -> !each.isFenced())
                .min(Comparator.comparingInt(Node::id))
                .orElseThrow(() -> new CommandException("No broker is running"));
    }

    BackupStatus status() throws CommandException {
        return ask(BackupRequest.newBuilder().setStatus(true).build()).getStatus();
    }

    /** Starts a job, and shows its progress until it has ended. */
    BackupResponse run(BackupRequest.Builder request, PrintWriter err) throws CommandException {
        try (Progress progress = new Progress(err, SystemClock.INSTANCE)) {
            BackupResponse response = ask(request.setJobId(SystemRandomness.INSTANCE.nextLong()).build());
            TransferRate rate = new TransferRate();
            while (response.hasProgress()) {
                progress.update(describe(response.getProgress())
                        + rate.suffix(response.getProgress(), SystemClock.INSTANCE.monotonicMs()));
                response = ask(request.setPoll(true).build());
            }
            return response;
        }
    }

    static String describe(JobProgress progress) {
        String done = progress.getPhase() + ": " + DataSize.format(progress.getDoneBytes());
        if (progress.getTotalBytes() > 0)
            return done + " of " + DataSize.format(progress.getTotalBytes());
        return progress.getDoneBytes() > 0 ? done : progress.getPhase();
    }

    interface RequestAttempt {
        NodeStatusResult send() throws CommandException;
    }

    /** A broker that dies during a request closes the connection, just as one that does not support it. */
    static NodeStatusResult untilAnswered(RequestAttempt attempt) throws CommandException {
        NodeStatusResult result = attempt.send();
        for (int attempts = 1; attempts < MAX_ATTEMPTS
                && !(result instanceof NodeStatusResult.Answered); attempts++)
            result = attempt.send();
        return result;
    }

    private BackupResponse ask(BackupRequest request) throws CommandException {
        NodeStatusResult result = untilAnswered(() -> send(request));
        if (result instanceof NodeStatusResult.NotAnswered lost)
            throw new CommandException("Broker " + coordinator.id() + " has not responded (" + lost.detail()
                    + "); repeat the command");
        NodeStatusResponse status = result instanceof NodeStatusResult.Answered answered ? answered.status()
                : NodeStatusResponse.getDefaultInstance();
        if (!status.getMissingRight().isEmpty())
            throw new CommandException(status.getMissingRight());
        if (!status.hasBackup())
            throw new CommandException("Broker " + coordinator.id()
                    + " has no backups: it is Apache Kafka, or an earlier release");
        if (!status.getBackup().getError().isEmpty())
            throw new CommandException(ConsoleText.sanitize(status.getBackup().getError()));
        return status.getBackup();
    }

    private NodeStatusResult send(BackupRequest request) throws CommandException {
        return Objects.requireNonNull(cluster.nodeStatusClient()
                .ask(List.of(coordinator), NodeStatusRequest.newBuilder().setBackup(request).build(), TIMEOUT)
                .get(coordinator));
    }
}

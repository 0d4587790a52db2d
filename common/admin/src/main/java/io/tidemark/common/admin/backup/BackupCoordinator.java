package io.tidemark.common.admin.backup;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.status.BackupPart;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.BackupStatus;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.system.SystemRandomness;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.Node;

/** The broker that makes the restore points, as one command or page sees it. */
public final class BackupCoordinator {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A poll is repeated so often before the broker counts as lost. */
    private static final int MAX_ATTEMPTS = 3;

    /** How the error of a broker without {@code backup.url} begins, in all releases. */
    private static final String OFF = "Backups are off";

    private final ClusterClient cluster;
    private final Node coordinator;

    /** The metadata lists the unfenced brokers, and the lowest one is the coordinator. */
    public BackupCoordinator(ClusterClient cluster) throws CommandException {
        this.cluster = cluster;
        coordinator = cluster.brokers().stream().filter(each -> !each.isFenced())
                .min(Comparator.comparingInt(Node::id))
                .orElseThrow(() -> new CommandException("No broker is running"));
    }

    public BackupStatus status() throws CommandException {
        return ask(BackupRequest.newBuilder().setStatus(true).build()).getStatus();
    }

    /** Returns nothing, instead of failing, if backups are off. */
    public Optional<BackupStatus> statusIfOn() throws CommandException {
        BackupResponse response = exchange(BackupRequest.newBuilder().setStatus(true).build());
        return response.getError().startsWith(OFF) ? Optional.empty()
                : Optional.of(requireSuccess(response).getStatus());
    }

    /**
     * Gives a request the id of a new job, and starts that. While the response has a progress, the caller must
     * {@link #poll}: the broker cancels a job that nobody polls.
     */
    public BackupResponse start(BackupRequest.Builder request) throws CommandException {
        // Such a broker would ignore the choice of topics, and restore the whole cluster.
        if (request.hasRestore() && !status().hasRestores())
            throw new CommandException("Broker " + coordinator.id()
                    + " runs a release older than 1.2.0: upgrade it, or use the commands of its release");
        return ask(request.setJobId(SystemRandomness.INSTANCE.nextLong()).build());
    }

    /** Returns the result of a job, or after a short wait its progress. */
    public BackupResponse poll(BackupRequest.Builder started) throws CommandException {
        return ask(started.setPoll(true).build());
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
        return requireSuccess(exchange(request));
    }

    private static BackupResponse requireSuccess(BackupResponse response) throws CommandException {
        if (!response.getError().isEmpty())
            throw new CommandException(ConsoleText.sanitize(response.getError()));
        return response;
    }

    private BackupResponse exchange(BackupRequest request) throws CommandException {
        NodeStatusResult result = untilAnswered(() -> send(request));
        if (result instanceof NodeStatusResult.NotAnswered lost)
            throw new CommandException("Broker " + coordinator.id() + " has not responded (" + lost.detail()
                    + "); " + (request.hasCreate() || request.hasRestore() || request.hasExpire()
                            ? "the job may have been done in part or in full, so check 'tidemark backup status' and then "
                            : "")
                    + "repeat the command");
        BackupPart part = result.part(BackupPart.class);
        if (!part.hasBackup())
            throw new CommandException("Broker " + coordinator.id()
                    + " has no backups: it is Apache Kafka");
        return part.getBackup();
    }

    private NodeStatusResult send(BackupRequest request) throws CommandException {
        return Objects.requireNonNull(cluster.nodeStatusClient()
                .ask(List.of(coordinator), NodeStatusRequest.newBuilder().setBackup(request).build(), TIMEOUT)
                .get(coordinator));
    }
}

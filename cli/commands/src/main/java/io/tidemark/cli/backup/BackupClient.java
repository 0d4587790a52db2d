package io.tidemark.cli.backup;

import io.tidemark.cli.Progress;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.backup.BackupCoordinator;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.BackupStatus;
import io.tidemark.common.status.JobProgress;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;

/** Runs the requests of one command, and shows their progress on the terminal. */
final class BackupClient {
    private final BackupCoordinator coordinator;

    BackupClient(ClusterClient cluster) throws CommandException {
        coordinator = new BackupCoordinator(cluster);
    }

    BackupStatus status() throws CommandException {
        return coordinator.status();
    }

    /** Starts a job, and shows its progress until it has ended. */
    BackupResponse run(BackupRequest.Builder request, PrintWriter err) throws CommandException {
        try (Progress progress = new Progress(err, SystemClock.INSTANCE)) {
            BackupResponse response = coordinator.start(request);
            TransferRate rate = new TransferRate();
            while (response.hasProgress()) {
                progress.update(describe(response.getProgress())
                        + rate.suffix(response.getProgress(), SystemClock.INSTANCE.monotonicMs()));
                response = coordinator.poll(request);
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
}

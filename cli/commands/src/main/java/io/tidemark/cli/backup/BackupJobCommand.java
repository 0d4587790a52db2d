package io.tidemark.cli.backup;

import io.tidemark.cli.Progress;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.backup.BackupCoordinator;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.JobProgress;
import io.tidemark.common.status.PointSummary;
import io.tidemark.common.system.SystemClock;
import java.time.Instant;
import picocli.CommandLine.Option;

/** A command that runs a job on a broker. It fails if the job reports any defect. */
abstract class BackupJobCommand extends ConnectingCommand {
    record PointLine(String point, String clusterId, long timeMs, int topics, int partitions, long bytes,
            long uploadedBytes) {
        static PointLine of(PointSummary point) {
            return new PointLine(point.getName(), point.getClusterId(), point.getTimeMs(),
                    point.getTopicCount(),
                    point.getPartitionCount(), point.getBytes(), point.getUploadedBytes());
        }
    }

    @Option(names = "--json", description = "One JSON object per line.")
    boolean json;

    abstract BackupRequest.Builder request();

    abstract void print(BackupResponse result);

    @Override
    public final Integer call() throws CommandException {
        BackupRequest.Builder request = request();
        try (ClusterClient cluster = options.connect()) {
            BackupResponse result = run(new BackupCoordinator(cluster), request);
            print(result);
            out().flush();
            result.getWarningsList().forEach(each -> err().println(ConsoleText.sanitize(each)));
            result.getDefectsList().forEach(each -> err().println(ConsoleText.sanitize(each)));
            return result.getDefectsCount() == 0 ? 0 : 1;
        }
    }

    /** Starts a job, and shows its progress until it has ended. */
    private BackupResponse run(BackupCoordinator coordinator, BackupRequest.Builder request)
            throws CommandException {
        try (Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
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

    /** The time has milliseconds, so that {@code --at} selects this point with it. */
    static String nameAndTime(PointSummary point) {
        return point.getName() + " of " + Instant.ofEpochMilli(point.getTimeMs());
    }

    static String contents(PointSummary point) {
        return ConsoleText.count(point.getTopicCount(), "topic") + ", " + DataSize.format(point.getBytes());
    }
}

package io.tidemark.cli.backup;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.PointSummary;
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

    /** Throws if the broker would ignore a part of the request. */
    void requireSupport(BackupClient client) throws CommandException {}

    @Override
    public final Integer call() throws CommandException {
        BackupRequest.Builder request = request();
        try (ClusterClient cluster = options.connect()) {
            BackupClient client = new BackupClient(cluster);
            requireSupport(client);
            BackupResponse result = client.run(request, err());
            print(result);
            out().flush();
            result.getWarningsList().forEach(each -> err().println(ConsoleText.sanitize(each)));
            result.getDefectsList().forEach(each -> err().println(ConsoleText.sanitize(each)));
            return result.getDefectsCount() == 0 ? 0 : 1;
        }
    }

    /** The time has milliseconds, so that {@code --at} selects this point with it. */
    static String nameAndTime(PointSummary point) {
        return point.getName() + " of " + Instant.ofEpochMilli(point.getTimeMs());
    }

    static String contents(PointSummary point) {
        return ConsoleText.count(point.getTopicCount(), "topic") + ", " + DataSize.format(point.getBytes());
    }
}

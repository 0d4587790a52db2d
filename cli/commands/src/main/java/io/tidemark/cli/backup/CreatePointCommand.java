package io.tidemark.cli.backup;

import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.PointCreation;
import io.tidemark.common.status.PointSummary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Makes a restore point now. */
@Command(name = "create", description = "Makes a restore point with all that was committed before this command, and waits until it is stored.", footer = {
    "", "Example:", "  tidemark backup create"})
final class CreatePointCommand extends BackupJobCommand {
    @Option(names = "--full", description = "Upload all records again, so that the point shares no object with earlier ones.")
    private boolean full;

    @Override
    BackupRequest.Builder request() {
        return BackupRequest.newBuilder().setCreate(PointCreation.newBuilder().setFull(full));
    }

    @Override
    void print(BackupResponse result) {
        PointSummary point = result.getPoints(0);
        if (json)
            new JsonLines(out()).write(PointLine.of(point));
        else
            out().println("Created restore point " + nameAndTime(point) + ": " + contents(point)
                    + "; uploaded " + DataSize.format(point.getUploadedBytes()));
    }
}

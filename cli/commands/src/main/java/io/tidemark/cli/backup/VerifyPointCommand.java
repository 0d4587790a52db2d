package io.tidemark.cli.backup;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.PointSummary;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Checks that a point can be restored. */
@Command(name = "verify", description = "Has a broker download and check all of a restore point, and names each missing or damaged object.", footer = {
    "", "Example:", "  tidemark backup verify --at 1d"})
final class VerifyPointCommand extends BackupJobCommand {
    record VerifiedPoint(String point, long timeMs, long bytes, boolean intact, List<String> defects) {}

    @Mixin
    private PointOptions selection;

    @Override
    BackupRequest.Builder request() {
        return BackupRequest.newBuilder().setVerify(selection.selector(this::usageError));
    }

    @Override
    void print(BackupResponse result) {
        PointSummary point = result.getPoints(0);
        boolean isIntact = result.getDefectsCount() == 0;
        if (json)
            new JsonLines(out()).write(new VerifiedPoint(point.getName(), point.getTimeMs(), point.getBytes(),
                    isIntact, result.getDefectsList()));
        else
            out().println("Restore point " + nameAndTime(point) + (isIntact ? " is intact: " + contents(point)
                    : " has " + ConsoleText.count(result.getDefectsCount(), "defect")
                            + ", which later points may share; see 'tidemark backup status', or run 'tidemark backup create --full'"));
    }
}

package io.tidemark.cli.backup;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.ExpiryArguments;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Applies a lowered retention time to the points that were made before. */
@Command(name = "expire", description = "Applies the present backup.retention.ms also to the restore points that were made with a longer one, and deletes those that have expired. Never run it on a copy of a cluster.", footer = {
    "", "Example:", "  tidemark backup expire --dry-run"})
final class ExpirePointsCommand extends BackupJobCommand {
    record ExpiryLine(long expiredPoints, String oldestPoint, boolean dryRun) {}

    @Option(names = "--dry-run", description = "Show how many points would be deleted, and change nothing.")
    private boolean dryRun;

    @Override
    BackupRequest.Builder request() {
        return BackupRequest.newBuilder().setExpire(ExpiryArguments.newBuilder().setDryRun(dryRun));
    }

    @Override
    void print(BackupResponse result) {
        ExpiryLine line = new ExpiryLine(result.getExpiry().getPointCount(),
                result.getExpiry().getOldestPoint(),
                dryRun);
        if (json)
            new JsonLines(out()).write(line);
        else
            out().println((dryRun ? "Would delete " : "Deleted ")
                    + ConsoleText.count(line.expiredPoints(), "restore point") + "; the oldest that stays is "
                    + ConsoleText.sanitize(line.oldestPoint()));
    }
}

package io.tidemark.cli.backup;

import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.PointListing;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the restore points in the store. */
@Command(name = "list", description = "Lists the restore points at the brokers' backup.url, those of other clusters too.", footer = {
    "", "Example:", "  tidemark backup list --limit 100"})
final class ListPointsCommand extends BackupJobCommand {
    @Option(names = "--limit", paramLabel = "N", description = "How many of the newest points of each history (default: 50).")
    private int limit = 50;

    @Override
    BackupRequest.Builder request() {
        if (limit < 1)
            throw usageError("--limit must be at least 1");
        return BackupRequest.newBuilder().setList(PointListing.newBuilder().setLimit(limit));
    }

    @Override
    void print(BackupResponse result) {
        List<PointLine> lines = inOrder(result.getPointsList().stream().map(PointLine::of).toList());
        if (json) {
            lines.forEach(new JsonLines(out())::write);
            return;
        }
        Table table = new Table("POINT", "TIME", "CLUSTER", "TOPICS", "PARTITIONS", "SIZE", "UPLOADED");
        lines.forEach(each -> table.row(each.point(), Instant.ofEpochMilli(each.timeMs()).toString(),
                each.clusterId(), each.topics(),
                each.partitions(), DataSize.format(each.bytes()), DataSize.format(each.uploadedBytes())));
        table.print(out(), "");
    }

    /** Keeps the broker's order within each history, since a clock may have been wrong. */
    static List<PointLine> inOrder(List<PointLine> lines) {
        return lines.stream()
                .collect(Collectors.groupingBy(each -> each.point().replaceFirst("-.*", ""),
                        LinkedHashMap::new, Collectors.toList()))
                .values().stream().sorted(Comparator.comparingLong(history -> history.getLast().timeMs()))
                .flatMap(List::stream).toList();
    }
}

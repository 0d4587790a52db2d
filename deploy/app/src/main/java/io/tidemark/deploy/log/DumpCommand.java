package io.tidemark.deploy.log;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.port.Disk;
import io.tidemark.common.system.OsDisk;
import io.tidemark.deploy.output.FileCommand;
import io.tidemark.deploy.output.InspectedPath;
import io.tidemark.replication.directory.LogDirectoryView;
import io.tidemark.replication.inspect.LogDump;
import io.tidemark.replication.inspect.LogFileKind;
import io.tidemark.replication.inspect.LogTree;
import io.tidemark.replication.inspect.PartitionFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the contents of a log's files. */
@Command(name = "dump", description = "Shows the batches, leader epochs and producers of a log, the contents of a single "
        + "file, or the events of the metadata log (__cluster_metadata-0). Read-only, and safe "
        + "while a node runs. Exit code: 0 complete, 1 incomplete.", footer = {
            "", "Example:", "  tidemark log dump data/packages-0 --from 40 --count 2"})
final class DumpCommand extends FileCommand {
    private static final int EXIT_NOT_ALL = 1;

    @Parameters(paramLabel = "PATH", description = "A log directory, the directory of one partition, or one file: "
            + ".log, .index, .timeindex, .txnindex or .snapshot.")
    private Path path;

    @Option(names = "--records", description = "Also show the records of each batch.")
    private boolean records;

    @Option(names = "--from", paramLabel = "OFFSET", defaultValue = "0", description = "Begin with this offset.")
    private long from;

    @Option(names = "--count", paramLabel = "N", description = "Stop after N batches; with --records, after N records; of the quorum's "
            + "log, after N events.")
    private long count = Long.MAX_VALUE;

    @Option(names = "--json", description = "One JSON object per line.")
    private boolean json;

    @Option(names = "--raw", description = "For the metadata log, show the batches instead of their events.")
    private boolean raw;

    @Override
    protected int run() throws CommandException, IOException {
        if (from < 0 || count < 1)
            throw usageError("--from must be at least 0, and --count at least 1");
        InspectedPath inspectedPath = InspectedPath.of(path);
        DumpLimit limit = new DumpLimit(out(), records, count);
        if (json)
            dump(inspectedPath, new JsonDump(new JsonLines(out()), limit), limit);
        else
            dump(inspectedPath, new TextDump(out(), limit), limit);
        return limit.isDamaged() ? EXIT_NOT_ALL : 0;
    }

    private void dump(InspectedPath inspectedPath, EventSink sink, DumpLimit limit)
            throws CommandException, IOException {
        if (inspectedPath.isDirectory()) {
            LogTree tree = inspectedPath.tree();
            tree.damage().forEach(sink::damage);
            for (PartitionFiles partition : tree.partitions()) {
                limit.begin(partition.name());
                if (isQuorumsLog(partition.directory()))
                    new MetadataDump(OsDisk.INSTANCE, from, limit, sink).log(partition);
                else
                    new LogDump(partition.disk(), from, records, sink).partition(partition);
            }
        } else {
            Path directory = inspectedPath.path().getParent();
            limit.begin(directory == null ? "" : String.valueOf(directory.getFileName()));
            if (isSegment(inspectedPath.path()) && isQuorumsLog(directory))
                new MetadataDump(OsDisk.INSTANCE, from, limit, sink).segment(inspectedPath.path());
            else
                new LogDump(diskOf(directory), from, records, sink).file(inspectedPath.path());
        }
    }

    private static Disk diskOf(@Nullable Path partition) throws IOException {
        Path logDirectory = partition == null ? null : partition.getParent();
        return logDirectory == null ? OsDisk.INSTANCE
                : new LogDirectoryView(OsDisk.INSTANCE, logDirectory).withJournal();
    }

    private boolean isQuorumsLog(@Nullable Path directory) throws IOException {
        return !raw && MetadataDump.isFor(OsDisk.INSTANCE, directory);
    }

    private static boolean isSegment(Path file) {
        return LogFileKind.of(String.valueOf(file.getFileName())) == LogFileKind.LOG;
    }
}

package io.tidemark.deploy.log;

import io.tidemark.cli.produce.ProduceCommand.Codec;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.text.LineReader;
import io.tidemark.common.text.LineReader.LineTooLong;
import io.tidemark.deploy.output.FileCommand;
import io.tidemark.replication.directory.PartitionDirectoryView;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Flushing;
import io.tidemark.replication.log.LogConfig.Rolling;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Appends lines to a partition's log, to try the log engine without a cluster. */
@Command(name = "append", description = "Appends the lines of stdin to a partition's log, one record each, to try the log "
        + "engine without a cluster. Takes the directory's lock, so it cannot run alongside a "
        + "node. Creates the directory and the partition if they are missing.", footer = {"",
            "Example:", "  tidemark log append data packages-0 < lines.txt"})
final class AppendCommand extends FileCommand {
    /** The longest line that is accepted: it must fit into one batch. */
    private static final int MAX_LINE_BYTES = 1_000_000;

    @Parameters(index = "0", paramLabel = "DIR", description = "A log directory.")
    private Path directory;

    @Parameters(index = "1", paramLabel = "TOPIC-PARTITION", description = "For example packages-0.")
    private String partition;

    @Option(names = "--key-field", paramLabel = "NAME", description = "Lines are JSON objects; this field is the key.")
    private @Nullable String keyField;

    @Option(names = "--batch", paramLabel = "N", defaultValue = "100", description = "The maximum number of records in a batch (default: 100).")
    private int batchRecords;

    @Option(names = "--compression", paramLabel = "CODEC", defaultValue = "NONE", description = "none, gzip, snappy, lz4 or zstd (default: none).")
    private Codec codec;

    @Option(names = "--segment-bytes", paramLabel = "N", defaultValue = "1073741824", description = "The segment size, as segment.bytes (default: 1 GiB).")
    private int segmentBytes;

    @Option(names = "--flush", description = "As with flush.messages=1: each batch is forced to disk, and then its end offset printed.")
    private boolean flush;

    @Override
    protected int run() throws CommandException, IOException {
        TopicPartition parsed = PartitionDirectoryView.partitionOf(partition);
        if (parsed == null)
            throw usageError("'" + partition + "' is not TOPIC-PARTITION");
        if (batchRecords < 1 || segmentBytes < 1)
            throw usageError("--batch and --segment-bytes are 1 or more");
        LogConfig config = LogConfig.DEFAULT.with(rolling(segmentBytes))
                .with(flush ? Flushing.ALWAYS : Flushing.NEVER);
        if (AppendSession.belongsToNode(directory.toAbsolutePath())) {
            err().println("Warning: " + directory + " belongs to a node. Records that are appended here make"
                    + " this replica differ from the others; 'tidemark produce' writes to a cluster.");
            err().flush();
        }
        try (AppendSession session = AppendSession.open(directory.toAbsolutePath(), parsed, config,
                codec.name().toLowerCase(Locale.ROOT))) {
            append(session, System.in);
            session.stop();
        }
        return 0;
    }

    private static Rolling rolling(int segmentBytes) {
        Rolling usual = Rolling.DEFAULT;
        return new Rolling(segmentBytes, usual.segmentMs(), usual.segmentJitterMs(),
                usual.segmentIndexBytes(),
                usual.indexIntervalBytes());
    }

    private void append(AppendSession session, InputStream in) throws CommandException, IOException {
        Clock clock = SystemClock.INSTANCE;
        long start = clock.monotonicNanos();
        long first = session.logEndOffset();
        KeyField key = keyField == null ? null : new KeyField(keyField);
        try {
            LineReader lines = new LineReader(in, MAX_LINE_BYTES);
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                if (key == null || !LineReader.isBlank(line))
                    session.add(key == null ? null : key.of(line, lines.lineNumber()), line);
                boolean isFull = session.waiting() >= batchRecords || session.isBatchFull();
                if (isFull || !lines.isReady())
                    appendBatch(session, out());
            }
        } catch (LineTooLong e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
        appendBatch(session, out());
        out().println(String.format(Locale.ROOT, "appended %s to %s: its log ends at offset %d now, %.3f s",
                ConsoleText.count(session.logEndOffset() - first, "record"), partition,
                session.logEndOffset(),
                (clock.monotonicNanos() - start) / 1e9));
        out().flush();
    }

    private void appendBatch(AppendSession session, PrintWriter out) throws CommandException {
        if (session.waiting() == 0)
            return;
        session.appendBatch();
        if (!flush)
            return;
        out.println("acknowledged below offset " + session.logEndOffset());
        out.flush();
    }
}

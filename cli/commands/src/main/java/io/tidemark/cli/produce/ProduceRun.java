package io.tidemark.cli.produce;

import io.tidemark.cli.Progress;
import io.tidemark.cli.produce.RecordSender.Failure;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.records.MalformedLine;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.text.LineReader.LineTooLong;
import io.tidemark.common.text.TextEncoding;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Sends the lines of one {@link ProduceCommand}, and reports the result. Owned by the command's thread. */
final class ProduceRun {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    /** Converts a line to a record; to null if the line is skipped. */
    interface LineConverter {
        @Nullable
        ProducerRecord<byte[], byte[]> record(byte[] line) throws MalformedLine;
    }

    private final InputLines lines;
    private final RecordSender sender;
    private final PlacingSender placing;
    private final TimestampCheck timestamps;
    private final PrintWriter err;
    private final Runnable afterWrites;
    private boolean hasWarnedOfEncoding;

    ProduceRun(InputLines lines, RecordSender sender, PlacingSender placing, TimestampCheck timestamps,
            PrintWriter err, Runnable afterWrites) {
        this.lines = lines;
        this.sender = sender;
        this.placing = placing;
        this.timestamps = timestamps;
        this.err = err;
        this.afterWrites = afterWrites;
    }

    /** Returns the exit code. */
    int run(ClusterClient clusterClient, LineConverter converter, DelayWatch delays) throws CommandException {
        String problem = sendAll(converter);
        placing.release();
        sender.finish();
        if (sender.isStopped())
            return 1;
        try {
            return conclude(clusterClient, delays, problem);
        } finally {
            runAfterWrites();
        }
    }

    private void runAfterWrites() {
        if (sender.acknowledged() > 0)
            afterWrites.run();
    }

    /** Sends records until the input ends or a record fails; returns the problem if the input has one, else null. */
    private @Nullable String sendAll(LineConverter converter) throws CommandException {
        try (lines; ReadingProgress progress = new ReadingProgress(lines.totalBytes())) {
            for (byte[] text = lines.next(); text != null && sender.isAccepting(); text = lines.next()) {
                ProducerRecord<byte[], byte[]> record = converter.record(text);
                warnUnlessUtf8(text);
                progress.onLine();
                if (record != null) {
                    timestamps.check(record.timestamp())
                            .ifPresent(warning -> err.println("Warning: " + currentLine() + " " + warning));
                    placing.send(lines.lineNumber(), record);
                }
                placing.releaseBeforeWaiting(lines);
            }
            return null;
        } catch (MalformedLine e) {
            return currentLine() + " " + e.getMessage();
        } catch (LineTooLong e) {
            return currentLine() + " has more than " + lines.maxLineBytes() + " bytes";
        } catch (IOException e) {
            return lines.current() + " cannot be read: " + e.getMessage();
        }
    }

    private String currentLine() {
        return lines.describe(lines.lineNumber());
    }

    /**
     * Warns once about a line that is not UTF-8. It may be binary and is written unchanged, but most consumers will decode it
     * as UTF-8. A first line with a zero byte suggests UTF-16, whose bytes are often valid UTF-8 as well.
     */
    private void warnUnlessUtf8(byte[] text) {
        if (hasWarnedOfEncoding || lines.isWhole())
            return;
        boolean hasZero = lines.isFirstOfFile() && Utils.utf8(text).indexOf(0) >= 0;
        hasWarnedOfEncoding = hasZero || !TextEncoding.isUtf8(text);
        if (hasZero)
            err.println(currentLine() + " is written byte for byte, but " + TextEncoding.ZERO_BYTES);
        else if (hasWarnedOfEncoding)
            err.println(currentLine() + " is not in UTF-8 and is written byte for byte; " + TextFile.CONVERT);
    }

    private int conclude(ClusterClient clusterClient, DelayWatch delays, @Nullable String problem)
            throws CommandException {
        placing.printWarnings();
        timestamps.summary().ifPresent(total -> err.println("Warning: " + total));
        Failure failure = sender.failure();
        if (failure != null)
            throw new CommandException(lines.describe(failure.line()) + " " + failure.outcome() + ": "
                    + reason(clusterClient, delays, failure.cause()) + "; " + acknowledged(),
                    failure.cause());
        placing.report().notes().forEach(err::println);
        if (problem != null)
            throw new CommandException(problem + "; " + acknowledged());
        if (placing.report().isWorthRepeating())
            throw new CommandException(acknowledged()
                    + ", but not all keys are known to be deleted: send the "
                    + "tombstones again when all partitions are available, or with a longer --search-time");
        err.println(acknowledged());
        return 0;
    }

    private static String reason(ClusterClient clusterClient, DelayWatch delays, Exception cause) {
        Optional<String> outage = cause instanceof TimeoutException ? delays.cause() : Optional.empty();
        if (outage.isPresent())
            return "it timed out (" + ConsoleText.sanitize(outage.get()) + ")";
        return cause instanceof RecordTooLargeException
                ? "it is larger than the topic's max.message.bytes"
                : String.valueOf(clusterClient.failure(cause).getMessage());
    }

    /** Ends the run early. A shutdown hook calls this, on its own thread. */
    void stop() {
        sender.stop(STOP_TIMEOUT);
        placing.printWarnings();
        err.println(acknowledged());
        runAfterWrites();
    }

    private String acknowledged() {
        return ConsoleText.count(sender.acknowledged(), "record") + " acknowledged";
    }

    /**
     * Shows how much of the files was read and how many records were acknowledged, if that takes more than a moment. Shows
     * nothing for stdin, whose size is unknown. Owned by the thread that reads.
     */
    private final class ReadingProgress implements AutoCloseable {
        private static final Duration MOMENT = Duration.ofSeconds(1);

        /** Lines between two looks at the clock. */
        private static final int STEP = 1_000;

        private final Clock clock = SystemClock.INSTANCE;
        private final Progress progress = new Progress(err, clock);
        private final long startNanos = clock.monotonicNanos();
        private final long totalBytes;

        ReadingProgress(long totalBytes) {
            this.totalBytes = totalBytes;
        }

        /** Called after each line. */
        void onLine() {
            if (totalBytes == 0 || lines.lineNumber() % STEP != 0
                    || clock.monotonicNanos() - startNanos < MOMENT.toNanos())
                return;
            progress.update("%d %% read (%s), %s acknowledged".formatted(lines.bytesRead() * 100 / totalBytes,
                    lines.current(), ConsoleText.count(sender.acknowledged(), "record")));
        }

        @Override
        public void close() {
            progress.close();
        }
    }
}

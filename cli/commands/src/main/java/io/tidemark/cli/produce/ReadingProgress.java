package io.tidemark.cli.produce;

import io.tidemark.cli.Progress;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.port.Clock;
import java.io.IOException;
import java.time.Duration;

/**
 * Shows how much of the files was read and how many records were acknowledged, if that takes more than a moment. Shows
 * nothing for stdin, whose size is unknown. Owned by the thread that reads.
 */
final class ReadingProgress implements AutoCloseable {
    private static final Duration MOMENT = Duration.ofSeconds(1);

    /** Lines between two looks at the clock. */
    private static final int STEP = 1_000;

    private final InputLines lines;
    private final RecordSender sender;
    private final Progress progress;
    private final Clock clock;
    private final long totalBytes;
    private final long startNanos;

    ReadingProgress(InputLines lines, RecordSender sender, Progress progress, Clock clock)
            throws IOException {
        this.lines = lines;
        this.sender = sender;
        this.progress = progress;
        this.clock = clock;
        this.totalBytes = lines.totalBytes();
        this.startNanos = clock.monotonicNanos();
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

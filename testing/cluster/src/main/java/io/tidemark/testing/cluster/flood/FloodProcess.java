package io.tidemark.testing.cluster.flood;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.Pause;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The process with the writers of one library. It stays between floods, so that its code stays compiled, and is started
 * again after it was killed. Used by one thread.
 */
public final class FloodProcess implements AutoCloseable {
    static final String STARTED = "started";
    static final String SENT = "sent";
    static final String ANSWERED = "answered";

    private static final Duration CONNECTS_WITHIN = Duration.ofSeconds(90);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final int POLL_MS = 10;

    /** Bounds the disk use of a cluster that stores each retry. */
    public interface DiskLimit {
        boolean isExceeded() throws IOException;
    }

    /** Why a flood has ended. In all cases but the first its writers were killed. */
    public enum Ending {
        FINISHED, TIME_LIMIT, DISK_LIMIT;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /**
     * The writers' side of a flood.
     *
     * @param startNanos when the writers had connected
     * @param sentNanos when the library had taken the last record
     * @param peakWaiting the most records without an answer in any sample
     */
    public record Written(FloodLedger ledger, Ending ending, long startNanos, long sentNanos,
            int peakWaiting) {}

    private final Command program;
    private final Path ledger;
    private final Path output;
    private final Path errors;
    private @Nullable Process process;
    private int floods;
    private int peakWaiting;

    /** @param directory gets the ledger and the program's output */
    public FloodProcess(Command program, String bootstrapServers, Path directory) {
        ledger = directory.resolve("flood.ledger").toAbsolutePath();
        output = directory.resolve("flood.out");
        errors = directory.resolve("flood.err");
        this.program = program.with(bootstrapServers, ledger.toString());
    }

    /**
     * Sends a flood, and waits until each record has an answer or a limit is reached.
     *
     * @param patience how long answers may take after the flood's duration
     * @throws IOException if the program has failed
     */
    public Written write(Flood flood, Duration patience, DiskLimit disk)
            throws IOException, InterruptedException {
        Process running = begin(flood);
        Ending ending = await(running, STARTED, System.nanoTime() + CONNECTS_WITHIN.toNanos(), disk);
        long startNanos = System.nanoTime();
        long deadline = startNanos + flood.duration().plus(patience).toNanos();
        if (ending == Ending.FINISHED)
            ending = await(running, SENT, deadline, disk);
        long sentNanos = System.nanoTime();
        if (ending == Ending.FINISHED)
            ending = await(running, ANSWERED, deadline, disk);
        if (ending != Ending.FINISHED)
            close();
        return new Written(readLedger(), ending, startNanos, sentNanos, peakWaiting);
    }

    private Process begin(Flood flood) throws IOException {
        Files.deleteIfExists(ledger);
        Files.write(ledger, new byte[flood.records()]);
        if (process == null) {
            process = program.start(output, errors);
            floods = 0;
        }
        floods++;
        peakWaiting = 0;
        process.outputWriter(StandardCharsets.UTF_8).append(flood.line()).append('\n').flush();
        return process;
    }

    private Ending await(Process running, String line, long deadlineNanos, DiskLimit disk)
            throws IOException, InterruptedException {
        long nextCheck = System.nanoTime();
        while (Collections.frequency(Files.readAllLines(output), line) < floods) {
            if (!running.isAlive())
                throw new IOException("The writers exited with " + running.exitValue() + ": " + lastErrors());
            if (System.nanoTime() > deadlineNanos)
                return Ending.TIME_LIMIT;
            if (System.nanoTime() >= nextCheck) {
                peakWaiting = Math.max(peakWaiting, readLedger().count(FloodLedger.WAITING));
                if (disk.isExceeded())
                    return Ending.DISK_LIMIT;
                nextCheck = System.nanoTime() + CHECK_INTERVAL.toNanos();
            }
            Pause.ms(POLL_MS);
        }
        return Ending.FINISHED;
    }

    private FloodLedger readLedger() throws IOException {
        return new FloodLedger(Files.readAllBytes(ledger));
    }

    private String lastErrors() throws IOException {
        List<String> lines = Files.readAllLines(errors);
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
    }

    @Override
    public void close() {
        if (process != null)
            process.destroyForcibly().onExit().join();
        process = null;
    }
}

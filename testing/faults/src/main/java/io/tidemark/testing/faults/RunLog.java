package io.tidemark.testing.faults;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.HistoryWriter;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.testing.cluster.PhaseReport;
import io.tidemark.testing.faults.injection.ClusterFault;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;

/** Writes what happens in a run to {@code events.txt} and to stderr, and the faults into the history. Thread-safe. */
final class RunLog implements AutoCloseable {
    private static final HistoryClient FAULTS = new HistoryClient("faults", 0, false, 0, false, "");

    private final BufferedWriter events;
    private final HistoryWriter history;
    private final long beginNanos = System.nanoTime();

    RunLog(RunDirectory directory) throws IOException {
        events = Files.newBufferedWriter(directory.file("events.txt"));
        history = new HistoryWriter(directory.history().resolve("faults.jsonl"));
        history.client(FAULTS);
    }

    /** Adds a line with the present time. */
    synchronized void event(String what) throws IOException {
        String line = String.format(Locale.ROOT, "%7.1f s  %s", (System.nanoTime() - beginNanos) / 1e9, what);
        PhaseReport.STDERR.print(line);
        events.write(line);
        events.newLine();
        events.flush();
    }

    /** Adds a fault that begins now; its number, for {@link #end}. */
    long begin(String kind, ClusterFault fault) throws IOException {
        event(fault.toString());
        return history.begin(FAULTS.number(), OperationKind.FAULT, kind + ": " + fault, List.of());
    }

    void end(long number, ClusterFault fault) throws IOException {
        history.end(number, OperationResult.OK, "", List.of());
        event("end of " + fault);
    }

    @Override
    public void close() throws IOException {
        history.close();
        events.close();
    }
}

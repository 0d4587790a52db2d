package io.tidemark.cli.verify;

import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.StopSignal;
import io.tidemark.cli.cluster.ClusterOptions;
import io.tidemark.cli.verify.history.HistoryWriter;
import io.tidemark.cli.verify.workload.ClientNumbers;
import io.tidemark.cli.verify.workload.ClientThreads;
import io.tidemark.cli.verify.workload.ProcessContext;
import io.tidemark.cli.verify.workload.Tally;
import io.tidemark.cli.verify.workload.WorkloadPlan;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.IoReason;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The history file of a process that loads a cluster under test, and the requests to end it: SIGTERM, and the end of
 * its standard input, which is a pipe from the process that has started it. So it does not outlive that one.
 */
final class ClientProcess implements AutoCloseable {
    /** The options of such processes. */
    static final class Options {
        @Mixin
        private ClusterOptions cluster;

        @Option(names = "--history", required = true, paramLabel = "FILE", description = "The file to write, which must not exist yet.")
        private Path history;

        @Option(names = "--first-client", required = true, paramLabel = "N", description = "The first of "
                + ClientNumbers.PER_PROCESS
                + " client numbers that no other process of the run uses.")
        private int firstClient;

        ClientProcess start(PrintWriter err) throws CommandException {
            try {
                return new ClientProcess(this, new HistoryWriter(history), err);
            } catch (IOException e) {
                throw new CommandException(
                        "Failed to create the history '" + ConsoleText.sanitize(history.toString())
                                + "' (" + e.getClass().getSimpleName() + ")",
                        e);
            }
        }
    }

    /** The pause between two attempts to reach the cluster. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Options options;
    private final HistoryWriter history;
    private final PrintWriter err;
    private final StopSignal stop = new StopSignal();
    private final GracefulShutdown shutdown = new GracefulShutdown(stop::request,
            ClientThreads.END_TIMEOUT.plus(PAUSE));

    private ClientProcess(Options options, HistoryWriter history, PrintWriter err) {
        this.options = options;
        this.history = history;
        this.err = err;
        new BoundedPool("stdin", 1, 1, IllegalStateException::new)
                .execute(this::awaitEndOfInput);
    }

    private void awaitEndOfInput() {
        try {
            while (System.in.read() >= 0) {
                // What the input says does not matter.
            }
        } catch (IOException e) {
            log("Failed to read stdin: " + e.getMessage());
        }
        stop.request();
    }

    StopSignal stop() {
        return stop;
    }

    /** Connects to the cluster; waits while no node can be reached. */
    ClusterClient connect() throws CommandException {
        while (true) {
            try {
                return options.cluster.connect();
            } catch (CommandException e) {
                log(String.valueOf(e.getMessage()));
                if (stop.await(PAUSE))
                    throw e;
            }
        }
    }

    ProcessContext context(ClusterClient cluster, WorkloadPlan plan) {
        return new ProcessContext(cluster, history, plan, new ClientNumbers(options.firstClient), new Tally(),
                stop, this::log);
    }

    void log(String line) {
        err.println(ConsoleText.sanitize(line));
    }

    @Override
    public void close() throws CommandException {
        try {
            history.close();
        } catch (IOException e) {
            throw new CommandException("Failed to write the history (" + IoReason.of(e) + ")", e);
        } finally {
            shutdown.close();
        }
    }
}

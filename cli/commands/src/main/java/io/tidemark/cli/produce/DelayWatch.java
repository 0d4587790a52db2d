package io.tidemark.cli.produce;

import io.tidemark.cli.StopSignal;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.health.ClusterDiagnosis;
import io.tidemark.common.admin.health.read.ClusterReader;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Watches a sender on a thread of its own, since the command's thread may be blocked by stdin or by a full buffer, and
 * prints the {@link DelayReport}.
 */
final class DelayWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final RecordSender sender;
    private final DelayReport report;
    private final PrintWriter err;
    private final StopSignal closed = new StopSignal();

    private DelayWatch(RecordSender sender, DelayReport report, PrintWriter err) {
        this.sender = sender;
        this.report = report;
        this.err = err;
    }

    /** Starts the thread. */
    static DelayWatch start(ClusterClient clusterClient, String topic, RecordSender sender, PrintWriter err) {
        DelayReport report = new DelayReport(topic, SystemClock.INSTANCE,
                () -> ClusterDiagnosis.of(new ClusterReader(clusterClient).read(Set.of(topic))).outages());
        DelayWatch watch = new DelayWatch(sender, report, err);
        Thread thread = new Thread(watch::run, "delay watch");
        thread.setDaemon(true);
        thread.start();
        return watch;
    }

    /** Returns the sentences that say why records have timed out, if that is known. */
    Optional<String> cause() {
        return report.cause();
    }

    private void run() {
        while (!closed.await(INTERVAL))
            report.update(sender.sent(), sender.acknowledged()).filter(_ -> !closed.isRequested())
                    .ifPresent(text -> err.println(ConsoleText.sanitize(text)));
    }

    /** Stops the thread after its current check; nothing more is printed. */
    @Override
    public void close() {
        closed.request();
    }
}

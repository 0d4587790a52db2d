package io.tidemark.cli.cluster;

import io.tidemark.cli.Progress;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.RepeatableRequest;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Repeats a query of a cluster, as the option {@code --wait} does. */
public final class ClusterWait {
    private static final int INTERVAL_MS = 500;

    private ClusterWait() {}

    /**
     * Returns the first result without an obstacle; once the time has passed, the last result or its exception.
     *
     * @param err shows what the command is waiting for
     */
    public static <T> T until(RepeatableRequest.Attempt<T> query, Function<T, Optional<String>> obstacle,
            Duration patience, PrintWriter err) throws CommandException {
        long startNanos = SystemClock.INSTANCE.monotonicNanos();
        try (Progress progress = new Progress(err, SystemClock.INSTANCE)) {
            while (true) {
                boolean isLast = SystemClock.INSTANCE.monotonicNanos() - startNanos >= patience.toNanos();
                try {
                    T result = query.send();
                    Optional<String> found = isLast ? Optional.empty() : obstacle.apply(result);
                    if (found.isEmpty())
                        return result;
                    progress.update("Waiting: " + found.get());
                } catch (CommandException e) {
                    if (isLast)
                        throw e;
                    progress.update("Waiting: " + e.getMessage());
                }
                PollingPause.ofMillis(INTERVAL_MS);
            }
        }
    }
}

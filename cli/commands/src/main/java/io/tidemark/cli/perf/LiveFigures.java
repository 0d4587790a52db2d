package io.tidemark.cli.perf;

import io.tidemark.cli.Progress;
import io.tidemark.common.port.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Shows the figures of each second while a measurement runs. Owned by the command's main thread. */
final class LiveFigures {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CHECK_MS = 100;

    /** How long records in flight may take after the measurement was asked to end. */
    private static final long END_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Progress progress;
    private final Clock clock;
    private final LatencyMeter meter;
    private final Supplier<Throughput> total;
    private Throughput shown = Throughput.NONE;
    private long nextNanos;

    /**
     * @param meter only this object may call its {@code interval} during the measurement
     * @param total returns what has passed since the start
     */
    LiveFigures(Progress progress, Clock clock, LatencyMeter meter, Supplier<Throughput> total) {
        this.progress = progress;
        this.clock = clock;
        this.meter = meter;
        this.total = total;
        nextNanos = clock.monotonicNanos() + INTERVAL_NANOS;
    }

    /** Shows the figures since the last call that did, if that is a second ago. */
    void update() {
        if (clock.monotonicNanos() - nextNanos < 0)
            return;
        nextNanos = clock.monotonicNanos() + INTERVAL_NANOS;
        Quantiles recent = meter.interval();
        Throughput now = total.get();
        progress.update(now.records() == 0 ? "No record yet"
                : "%.0f s: %s, p99 %s ms".formatted(now.seconds(), now.since(shown).rates(),
                        Quantiles.rounded(recent.p99Ms())));
        shown = now;
    }

    /** Shows the figures until a run of generators is over, or a few seconds after an early end. */
    void await(CompletableFuture<Void> run, EarlyEnd end) {
        long deadline = 0;
        while (!isDone(run)) {
            update();
            if (!end.isRequested())
                continue;
            if (deadline == 0)
                deadline = clock.monotonicNanos() + END_PATIENCE_NANOS;
            else if (clock.monotonicNanos() - deadline >= 0)
                return;
        }
    }

    private static boolean isDone(CompletableFuture<Void> run) {
        try {
            run.get(CHECK_MS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException running) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }
}

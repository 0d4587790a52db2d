package io.tidemark.deploy.quickstart;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.KafkaFuture;

/** Waits for conditions, with a time limit for each one and one for everything together. */
final class TimeLimit {
    private static final long CHECK_INTERVAL_MS = 10;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

    private final Clock clock;
    private final long endNanos;
    private final CountDownLatch never = new CountDownLatch(1);

    /** @param all the limit for everything together, from now on */
    TimeLimit(Clock clock, Duration all) {
        this.clock = clock;
        this.endNanos = clock.monotonicNanos() + all.toNanos();
    }

    /** A condition that is checked repeatedly. */
    interface Condition {
        boolean holds() throws CommandException, InterruptedException;
    }

    /**
     * Waits until a condition holds.
     *
     * @param what names the condition in the error message: "node 2 serves"
     */
    void await(String what, Duration atMost, Condition condition)
            throws CommandException, InterruptedException {
        long start = clock.monotonicNanos();
        long end = start + within(atMost).toNanos();
        while (!condition.holds()) {
            if (clock.monotonicNanos() >= end)
                throw new CommandException("Timed out after %s waiting for: %s"
                        .formatted(QuickstartFigures.seconds(clock.monotonicNanos() - start), what));
            pause(CHECK_INTERVAL_MS);
        }
    }

    /** Returns this limit, or what is left of the total one if that is less. */
    Duration within(Duration atMost) {
        long left = Math.max(1, endNanos - clock.monotonicNanos());
        return Duration.ofNanos(Math.min(atMost.toNanos(), left));
    }

    /** Waits until a time of the clock; returns at once if it has passed. */
    void until(long nanos) throws InterruptedException {
        long left = TimeUnit.NANOSECONDS.toMillis(nanos - clock.monotonicNanos());
        if (left > 0)
            pause(left);
    }

    private void pause(long ms) throws InterruptedException {
        if (never.await(ms, TimeUnit.MILLISECONDS))
            throw new IllegalStateException("never has come");
    }

    /** Waits for the response to a request, and fails with a message if it is late. */
    <T> T get(String ifLate, KafkaFuture<T> response)
            throws CommandException, ExecutionException, InterruptedException {
        try {
            return response.get(within(REQUEST_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new CommandException(ifLate, e);
        }
    }
}

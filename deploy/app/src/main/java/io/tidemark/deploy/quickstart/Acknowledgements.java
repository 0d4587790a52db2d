package io.tidemark.deploy.quickstart;

import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Counts the acknowledgements of a producer's records, and measures the longest pause between them for each partition.
 * Called on the producer's own thread; read the pauses after {@link #awaitAll}.
 */
final class Acknowledgements implements Callback {
    private static final long NEVER = Long.MIN_VALUE;

    private final Clock clock;
    private final long[] lastNanos;
    private final long[] longestPauseNanos;
    private final CountDownLatch pending;
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicReference<@Nullable Exception> firstRefusal = new AtomicReference<>();

    Acknowledgements(Clock clock, int partitions, int records) {
        this.clock = clock;
        this.lastNanos = new long[partitions];
        this.longestPauseNanos = new long[partitions];
        this.pending = new CountDownLatch(records);
        Arrays.fill(lastNanos, NEVER);
    }

    @Override
    public void onCompletion(RecordMetadata metadata, @Nullable Exception error) {
        if (error == null) {
            measurePause(metadata.partition());
            acknowledged.incrementAndGet();
        } else {
            firstRefusal.compareAndSet(null, error);
        }
        pending.countDown();
    }

    private void measurePause(int partition) {
        long now = clock.monotonicNanos();
        if (lastNanos[partition] != NEVER)
            longestPauseNanos[partition] = Math.max(longestPauseNanos[partition], now - lastNanos[partition]);
        lastNanos[partition] = now;
    }

    /** Waits until each record is acknowledged or has failed; returns false on a timeout. */
    boolean awaitAll(Duration atMost) throws InterruptedException {
        return pending.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The number of records that have been acknowledged so far. */
    int acknowledged() {
        return acknowledged.get();
    }

    /** The error of the first record that failed; null if there is none. */
    @Nullable
    Exception firstRefusal() {
        return firstRefusal.get();
    }

    /** The longest time between two acknowledgements of a partition, in nanoseconds. */
    long longestPauseNanos(int partition) {
        return longestPauseNanos[partition];
    }

    /** The longest pause of any partition, in nanoseconds. */
    long longestPauseNanos() {
        return Arrays.stream(longestPauseNanos).max().orElse(0);
    }
}

package io.tidemark.broker.produce;

import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Divides the batches of a turn between a shard and the spare threads. They are collected in bundles, and each full
 * bundle goes to a thread. The shard reads the rest at the end of the turn, so a shard that keeps up with small batches
 * wakes no thread. Owned by the shard.
 */
public final class SharedReading {
    /** About three zstd batches of Kafka's default size. With less, the wake-ups and smaller writes cost as much. */
    static final int BUNDLE_NANOS = 300_000;

    private final Shard shard;
    private final SpareThreads threads;
    private Bundle open = new Bundle();

    public SharedReading(Shard shard, SpareThreads threads) {
        this.shard = shard;
        this.threads = threads;
    }

    /** Has a batch read on some thread. The results of a bundle are complete together. */
    public <T> CompletableFuture<T> add(long estimatedNanos, Supplier<T> reading) {
        if (open.readings.isEmpty())
            shard.execute(() -> takeOpen().run());
        CompletableFuture<T> result = open.add(estimatedNanos, reading);
        if (open.nanos >= BUNDLE_NANOS)
            handOver(takeOpen());
        return result;
    }

    /** When the threads are full the shard reads the bundle, which also slows the arrival of further ones. */
    private void handOver(Bundle bundle) {
        if (!threads.tryRun(bundle))
            bundle.run();
    }

    private Bundle takeOpen() {
        Bundle taken = open;
        open = new Bundle();
        return taken;
    }

    private static final class Bundle implements Runnable {
        private final List<Runnable> readings = new ArrayList<>();
        private final CompletableFuture<Bundle> done = new CompletableFuture<>();
        private long nanos;

        <T> CompletableFuture<T> add(long batchNanos, Supplier<T> reading) {
            CompletableFuture<T> result = new CompletableFuture<>();
            readings.add(() -> result.complete(reading.get()));
            nanos += batchNanos;
            return done.thenCompose(_ -> result);
        }

        @Override
        public void run() {
            readings.forEach(Runnable::run);
            done.complete(this);
        }
    }
}

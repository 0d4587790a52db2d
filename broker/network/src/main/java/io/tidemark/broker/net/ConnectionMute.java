package io.tidemark.broker.net;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The time during which no requests of a connection are handled, because its client exceeds a quota. Owned by the
 * connection's shard.
 */
final class ConnectionMute {
    /** How often a long mute checks whether it was lifted, in milliseconds. */
    private static final long CHECK_MS = 1_000;

    private final Shard shard;
    private final Clock clock;
    private final Runnable onEnd;
    private long endNanos;
    private Shard.@Nullable Timer timer;

    /** @param onEnd called on the shard when the connection may be read again */
    ConnectionMute(Shard shard, Clock clock, Runnable onEnd) {
        this.shard = shard;
        this.clock = clock;
        this.onEnd = onEnd;
    }

    boolean isActive() {
        return timer != null;
    }

    /**
     * Begins such a time, or extends it; a shorter one has no effect.
     *
     * @param isLifted whether it ends early, because the quota was raised
     */
    void extendTo(long fromNowMs, BooleanSupplier isLifted) {
        long end = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(fromNowMs);
        if (timer != null && end - endNanos <= 0)
            return;
        cancel();
        endNanos = end;
        await(fromNowMs, isLifted);
    }

    private void await(long remainingMs, BooleanSupplier isLifted) {
        timer = shard.schedule(Math.min(remainingMs, CHECK_MS), () -> {
            if (remainingMs > CHECK_MS && !isLifted.getAsBoolean()) {
                await(Math.max(0, TimeUnit.NANOSECONDS.toMillis(endNanos - clock.monotonicNanos())),
                        isLifted);
                return;
            }
            timer = null;
            onEnd.run();
        });
    }

    /** Ends it without a call, because the connection has closed. */
    void cancel() {
        if (timer != null)
            timer.cancel();
        timer = null;
    }
}

package io.tidemark.broker.backup.job;

import io.tidemark.broker.backup.store.BlockingSink;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import java.io.IOException;
import java.util.function.LongSupplier;

/** Limits the bytes per second that the jobs of a broker transfer in one direction. Safe on any thread. */
public final class TransferThrottle {
    private final Clock clock;
    private final BackgroundCopyThrottle rate;

    public TransferThrottle(Clock clock, LongSupplier bytesPerSecond) {
        this.clock = clock;
        rate = new BackgroundCopyThrottle(Integer.MAX_VALUE, bytesPerSecond, clock.monotonicNanos());
    }

    /** Calls {@code pause} with milliseconds until a transfer may start, and then counts it. */
    void admit(int bytes, BlockingSink<Long> pause) throws IOException {
        for (long ms = waitMs(); ms > 0; ms = waitMs())
            pause.accept(ms);
        rate.copied(bytes);
    }

    private long waitMs() {
        return rate.waitMs(clock.monotonicNanos());
    }
}

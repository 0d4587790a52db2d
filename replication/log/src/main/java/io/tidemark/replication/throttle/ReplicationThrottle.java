package io.tidemark.replication.throttle;

import io.tidemark.common.port.Clock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Limits the bytes per second of replication (KIP-73). The rate is measured over the last windows, from the oldest one
 * with traffic, and over at least one whole window. While it exceeds the limit, callers wait. Bytes are counted
 * afterwards, so the limit holds on average, not for each response. Thread-safe.
 */
public final class ReplicationThrottle {
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** The maximal result of {@link #waitMs}: the limit may change meanwhile. */
    static final long MAX_WAIT_MS = 1_000;

    /** The bytes of one window, linked to earlier windows; there are at most as many as configured. */
    private record Sample(long window, long bytes, @Nullable Sample before) {
        /** Returns a copy without the windows before {@code first}. */
        Sample since(long first) {
            return new Sample(window, bytes,
                    before == null || before.window < first ? null : before.since(first));
        }
    }

    private final Clock clock;
    private final int windows;
    private final long windowMs;
    private final AtomicReference<@Nullable Sample> newest = new AtomicReference<>();
    private volatile long bytesPerSecond = UNLIMITED;

    /**
     * Creates a throttle without a limit.
     *
     * @param windows {@code replication.quota.window.num}
     * @param windowMs {@code replication.quota.window.size.seconds}, in milliseconds
     */
    public ReplicationThrottle(Clock clock, int windows, long windowMs) {
        if (windows < 1 || windowMs < 1)
            throw new IllegalArgumentException(windows + " windows of " + windowMs + " ms");
        this.clock = clock;
        this.windows = windows;
        this.windowMs = windowMs;
    }

    /** Sets the limit; with 0 there is still a little traffic now and then. */
    public void setLimit(long newBytesPerSecond) {
        if (newBytesPerSecond < 0)
            throw new IllegalArgumentException(newBytesPerSecond + " bytes a second");
        bytesPerSecond = newBytesPerSecond;
    }

    /** Counts bytes that were sent or received. */
    public void record(long bytes) {
        if (bytes <= 0)
            return;
        long window = Math.floorDiv(clock.monotonicMs(), windowMs);
        newest.updateAndGet(last -> {
            if (last == null)
                return new Sample(window, bytes, null);
            if (last.window >= window)
                return new Sample(last.window, last.bytes + bytes, last.before);
            long first = window - windows + 1;
            return new Sample(window, bytes, last.window < first ? null : last.since(first));
        });
    }

    /** Returns the time in milliseconds that a caller must wait now; 0 while the rate is below the limit. */
    public long waitMs() {
        long limit = bytesPerSecond;
        if (limit == UNLIMITED)
            return 0;
        long nowMs = clock.monotonicMs();
        long first = Math.floorDiv(nowMs, windowMs) - windows + 1;
        double bytes = 0;
        long sinceMs = nowMs;
        for (Sample each = newest.get(); each != null && each.window >= first; each = each.before) {
            bytes += each.bytes;
            sinceMs = each.window * windowMs;
        }
        double takesMs = bytes == 0 ? 0 : bytes * TimeUnit.SECONDS.toMillis(1) / limit;
        double lastedMs = Math.max(nowMs - sinceMs, windowMs);
        if (takesMs <= lastedMs)
            return 0;
        return (long) Math.clamp(Math.ceil(takesMs - (nowMs - sinceMs)), 1, MAX_WAIT_MS);
    }

    /** Whether the rate exceeds the limit. */
    public boolean isExceeded() {
        return waitMs() > 0;
    }

    @Override
    public String toString() {
        return bytesPerSecond == UNLIMITED ? "no limit" : bytesPerSecond + " bytes a second";
    }
}

package io.tidemark.broker.mirror.copy;

import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import java.util.concurrent.atomic.LongAdder;

/** Counts and limits what all shards of a broker fetch for one mirror. Safe on any thread. */
final class MirrorTraffic {
    private static final int MIN_FETCH_BYTES = 16 << 10;

    /** A throttled fetch takes at most this part of a second's bytes, so that the load on the source is even. */
    private static final int FETCHES_PER_SECOND = 10;

    private final Clock clock;
    private final LongAdder bytes = new LongAdder();
    private final BackgroundCopyThrottle throttle;
    private volatile long bytesPerSecond = Long.MAX_VALUE;

    MirrorTraffic(Clock clock) {
        this.clock = clock;
        throttle = new BackgroundCopyThrottle(1, () -> bytesPerSecond, clock.monotonicNanos());
    }

    /** Takes an equal part of a mirror's limit, which so many leading brokers share. */
    void limit(MirrorChanged mirror, int brokers) {
        long total = mirror.getMaxBytesPerSecond();
        bytesPerSecond = total <= 0 ? Long.MAX_VALUE : Math.max(1, total / Math.max(1, brokers));
    }

    /** Returns how long the next fetch must wait. */
    long waitMs() {
        return throttle.waitMs(clock.monotonicNanos());
    }

    /** Returns how many bytes a fetch may ask for, of those that it has memory for. */
    int fetchBytes(int most) {
        return Math.clamp(bytesPerSecond / FETCHES_PER_SECOND, MIN_FETCH_BYTES, most);
    }

    void fetched(int count) {
        bytes.add(count);
        throttle.copied(count);
    }

    /** Counts bytes that are not stored against the limit. */
    void verified(int count) {
        throttle.copied(count);
    }

    long bytes() {
        return bytes.sum();
    }
}

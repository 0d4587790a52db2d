package io.tidemark.broker.produce;

import io.tidemark.common.port.Clock;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.record.internal.CompressionType;

/**
 * Tells whether reading compressed batches limits a shard: whether that has lately taken a quarter of a thread's time. What
 * other threads do for the shard counts too, or their help would end as soon as it works. Owned by the shard.
 */
public final class DecompressionLoad {
    /** Long enough that one large batch, or a pause of the collector, does not fill a quarter of it. */
    static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    /** Reading a smaller batch is a minor part of what its request costs. */
    static final int MIN_COSTLY_BYTES = 2 << 10;

    private final Clock clock;
    private long windowStartNanos;
    private long usedNanos;
    private long readBytes;
    private double nanosPerByte;
    private boolean isHigh;

    public DecompressionLoad(Clock clock) {
        this.clock = clock;
        windowStartNanos = clock.monotonicNanos();
    }

    /** Returns whether a batch is worth handing to another thread. LZ4 and snappy are several times as fast. */
    public static boolean isCostly(ByteBuffer batch) {
        int codec = BatchFrame.codec(batch);
        return (codec == CompressionType.GZIP.id || codec == CompressionType.ZSTD.id)
                && batch.remaining() >= MIN_COSTLY_BYTES;
    }

    /** Counts the time that a costly batch took on any thread. */
    public void add(int bytes, long nanos) {
        readBytes += bytes;
        usedNanos += nanos;
        long elapsedNanos = clock.monotonicNanos() - windowStartNanos;
        if (elapsedNanos < WINDOW_NANOS)
            return;
        isHigh = usedNanos >= elapsedNanos / 4;
        windowStartNanos += elapsedNanos;
        nanosPerByte = usedNanos / (double) readBytes;
        usedNanos = 0;
        readBytes = 0;
    }

    /** Estimates the time for a batch from recent ones. Its size alone says little, since it may unpack to any size. */
    public long estimateNanos(int bytes) {
        return (long) (bytes * nanosPerByte);
    }

    public boolean isHigh() {
        return isHigh;
    }
}

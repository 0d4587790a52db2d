package io.tidemark.broker.net;

import io.netty.channel.DefaultFileRegion;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.OsDiskFile;
import io.tidemark.replication.record.LogRegion;
import java.util.function.IntConsumer;

/**
 * Cached records that Netty sends by sendfile. While they wait for a slow client they may be evicted, and sendfile would
 * then read them from the disk. So this region ends early in that case, and nothing may be written behind it before it
 * has ended. Owned by the connection's shard.
 */
final class CachedFileRegion extends DefaultFileRegion {
    /** Netty asks for the count several times for one write. */
    private static final long RECHECK_NANOS = 1_000_000;

    private final LogRegion records;
    private final Clock clock;
    private final IntConsumer onEnd;
    private long checkedNanos;
    private boolean isEvicted;

    /**
     * @param records just found to be cached; released at the end
     * @param onEnd called with the number of bytes that were sent
     */
    CachedFileRegion(LogRegion records, Clock clock, IntConsumer onEnd) {
        super(((OsDiskFile) records.openFile().source()).channel(), records.position(), records.bytes());
        this.records = records;
        this.clock = clock;
        this.onEnd = onEnd;
        checkedNanos = clock.monotonicNanos();
    }

    /** Netty calls this before each sendfile, and drops a region that has transferred as much. */
    @Override
    public long count() {
        long nowNanos = clock.monotonicNanos();
        if (!isEvicted && nowNanos - checkedNanos >= RECHECK_NANOS) {
            checkedNanos = nowNanos;
            isEvicted = !records.isCachedFrom((int) transferred());
        }
        return isEvicted ? transferred() : records.bytes();
    }

    @Override
    protected void deallocate() {
        records.release();
        onEnd.accept((int) transferred());
    }
}

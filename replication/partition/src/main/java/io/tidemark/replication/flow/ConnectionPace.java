package io.tidemark.replication.flow;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.port.write.DirectoryWrites;
import io.tidemark.replication.replica.DiskShare;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Limits the records of a connection, from a client or from a leader, to its part of a slow disk. A {@link DiskShare} cannot
 * do that: it pays after an append, so a flood that takes turns among hundreds of partitions finds each one without a debt.
 * Owned by the connection's shard.
 */
public final class ConnectionPace {
    /** What a connection may owe without waiting. One with a single partition waits there first. */
    static final int BURST_BYTES = 2 << 20;

    /** A greater debt is forgiven. */
    static final int MAX_OWED_BYTES = 16 << 20;

    /** The longest wait of a request, since only its partitions can tell of a new leader. */
    static final long MAX_WAIT_MS = 5_000;

    /** The fetchers get the rates of two followers, each of which has twice that of a leader. */
    static final int RATES_OF_FETCHERS = 4;

    /** Connections that divide their rates while they wait. Safe on any thread. */
    public static final class Group {
        private final AtomicInteger waiting = new AtomicInteger();
    }

    private final Shard shard;
    private final Clock clock;
    private final int rates;
    private final Group group;
    private boolean waitsForStall;
    private boolean isWaiting;
    private @Nullable DirectoryWrites lastDisk;
    private DirectoryWrites slowDisk = DirectoryWrites.UNLIMITED;
    private double owedBytes;
    private long paidMs;

    private ConnectionPace(Shard shard, Clock clock, int rates, Group group, boolean waitsForStall) {
        this.shard = shard;
        this.clock = clock;
        this.rates = rates;
        this.group = group;
        this.waitsForStall = waitsForStall;
    }

    /** A client does not wait here for a stalled disk, but in its partitions, which may get other leaders. */
    public static ConnectionPace ofClient(Shard shard, Clock clock) {
        return new ConnectionPace(shard, clock, 1, new Group(), false);
    }

    /**
     * Nothing else holds a fetcher's records back, so it also waits for a stalled disk, unless it has another one.
     *
     * @param fetchers those of the whole broker, since a single client's records may arrive over all of them
     */
    public static ConnectionPace ofFetcher(Shard shard, Clock clock, Group fetchers) {
        return new ConnectionPace(shard, clock, RATES_OF_FETCHERS, fetchers, true);
    }

    @SuppressWarnings("ReferenceEquality")
    public void appended(DirectoryWrites disk, int bytes) {
        waitsForStall &= lastDisk == null || lastDisk == disk;
        lastDisk = disk;
        if (disk.bytesPerMs() == Double.POSITIVE_INFINITY)
            return;
        slowDisk = disk;
        pay();
        owedBytes = Math.min(owedBytes + bytes, MAX_OWED_BYTES);
    }

    /** Returns whether the next request is to wait. */
    public boolean isAhead() {
        if (owedBytes == 0)
            return false;
        pay();
        return owedBytes > BURST_BYTES && (waitsForStall || !slowDisk.isStalled());
    }

    /** Passes the duration of the wait to {@code next} when the next request may proceed. One waits at a time. */
    public void await(LongConsumer next) {
        isWaiting = true;
        group.waiting.incrementAndGet();
        awaitSince(clock.monotonicMs(), waitedMs -> {
            isWaiting = false;
            group.waiting.decrementAndGet();
            next.accept(waitedMs);
        });
    }

    private void awaitSince(long startMs, LongConsumer next) {
        long delayMs = (long) ((owedBytes - BURST_BYTES) / bytesPerMs());
        shard.schedule(Math.clamp(delayMs, 1, DiskShare.MAX_DELAY_MS), () -> {
            long waitedMs = clock.monotonicMs() - startMs;
            if (waitedMs < MAX_WAIT_MS && isAhead())
                awaitSince(startMs, next);
            else
                next.accept(waitedMs);
        });
    }

    private void pay() {
        double bytesPerMs = bytesPerMs();
        long nowMs = clock.monotonicMs();
        owedBytes = bytesPerMs == Double.POSITIVE_INFINITY ? 0
                : Math.max(0, owedBytes - bytesPerMs * (nowMs - paidMs));
        paidMs = nowMs;
    }

    private double bytesPerMs() {
        return rates * slowDisk.bytesPerMs() / (isWaiting ? group.waiting.get() : 1);
    }
}

package io.tidemark.replication.space;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the free space of disks looked up about once a second, and more often where little is left: the next look comes
 * before half of it could have been written, at {@link #MOST_BYTES_PER_MS}. Owned by a shard, whose timer it uses.
 */
public final class SpaceWatch {
    /** The longest interval between two looks in milliseconds. */
    static final long LONGEST_MS = 1_000;

    /** The shortest interval between two looks in milliseconds. */
    static final long SHORTEST_MS = 20;

    /** More than a disk writes in a millisecond: 1 GiB/s. */
    private static final long MOST_BYTES_PER_MS = 1L << 20;

    /** How often {@link #onFull} runs while a disk is full, in milliseconds. */
    private static final long FULL_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(SpaceWatch.class);

    private final List<DiskSpace> disks;
    private final Shard shard;
    private final Executor io;
    private final Clock clock;
    private final Runnable onFull;
    private long lastFullMs = Long.MIN_VALUE;

    /**
     * Creates a watch that does nothing yet.
     *
     * @param io a thread that may block
     * @param onFull called on the shard when a disk is full, and again as long as it is; it frees space
     */
    public SpaceWatch(List<DiskSpace> disks, Shard shard, Executor io, Clock clock, Runnable onFull) {
        this.disks = disks;
        this.shard = shard;
        this.io = io;
        this.clock = clock;
        this.onFull = onFull;
    }

    /** Looks now, and from now on. Called on the shard; ends with it. */
    public void begin() {
        try {
            io.execute(() -> {
                long nextMs = look();
                shard.dispatch(() -> next(nextMs), () -> {});
            });
        } catch (RejectedExecutionException busy) {
            next(LONGEST_MS);
        }
    }

    /** Looks once out of turn, because a write has found a disk full. Safe on any thread. */
    public void lookNow() {
        try {
            io.execute(this::look);
        } catch (RejectedExecutionException busy) {
            // A look is queued already, or the node is stopping.
        }
    }

    private void next(long ms) {
        long nowMs = clock.monotonicMs();
        boolean isFull = disks.stream().anyMatch(each -> each.room() != Room.FOR_ALL);
        if (isFull && (lastFullMs == Long.MIN_VALUE || nowMs - lastFullMs >= FULL_MS)) {
            lastFullMs = nowMs;
            onFull.run();
        } else if (!isFull) {
            lastFullMs = Long.MIN_VALUE;
        }
        shard.schedule(ms, this::begin);
    }

    private long look() {
        long nextMs = LONGEST_MS;
        for (DiskSpace each : disks) {
            try {
                nextMs = Math.min(nextMs, each.look(clock.monotonicMs()).freeBytes() / 2 / MOST_BYTES_PER_MS);
            } catch (IOException e) {
                // Reads and writes of the logs report a failed disk.
                LOG.debug("Failed to read the free space of a log directory", e);
            }
        }
        return Math.max(SHORTEST_MS, nextMs);
    }
}

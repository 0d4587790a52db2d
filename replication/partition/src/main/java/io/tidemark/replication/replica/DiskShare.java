package io.tidemark.replication.replica;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.write.DirectoryWrites;
import java.util.function.Supplier;

/**
 * Keeps a replica's appends to the rate that its disk allows each partition. It pays for an append afterwards, so a replica
 * that writes less than its part never waits. Owned by the shard.
 */
public final class DiskShare {
    /** What a replica may owe without waiting. */
    static final int BURST_BYTES = 64 << 10;

    /** The rate changes, so a replica that waits asks again after this time at the latest. */
    public static final long MAX_DELAY_MS = 50;

    /** Divides a rate among the replicas that wait. */
    @FunctionalInterface
    interface Competitors {
        /** Records that the replica waits, and returns by how much its rate is divided. */
        double divisor(boolean isFollower);
    }

    private final Clock clock;
    private final Supplier<DirectoryWrites> disk;
    private final Competitors competitors;
    private boolean isFollower;
    private double owedBytes;
    private long paidMs;

    DiskShare(Clock clock, Supplier<DirectoryWrites> disk, Competitors competitors) {
        this.competitors = competitors;
        this.clock = clock;
        this.disk = disk;
    }

    /** Counts the bytes that a leader has appended. */
    public void appended(int bytes) {
        owe(bytes, false);
    }

    /** Counts the bytes that a follower has appended. It gets twice a leader's rate, so that it can catch up. */
    public void copied(int bytes) {
        owe(bytes / 2, true);
    }

    private void owe(int bytes, boolean asFollower) {
        isFollower = asFollower;
        if (pay() != Double.POSITIVE_INFINITY)
            owedBytes += bytes;
    }

    /** Returns how long the replica is to wait before it asks again; 0 if it may append. */
    public long delayMs() {
        double bytesPerMs = pay();
        if (bytesPerMs == 0 || disk.get().isBlocked())
            return MAX_DELAY_MS;
        return owedBytes <= BURST_BYTES ? 0
                : Math.clamp((long) ((owedBytes - BURST_BYTES) / bytesPerMs), 1, MAX_DELAY_MS);
    }

    /** Returns the rate at which it has paid. */
    private double pay() {
        double bytesPerMs = disk.get().bytesPerMs();
        if (bytesPerMs == Double.POSITIVE_INFINITY) {
            owedBytes = 0;
        } else {
            if (owedBytes > BURST_BYTES)
                bytesPerMs /= competitors.divisor(isFollower);
            long nowMs = clock.monotonicMs();
            owedBytes = owedBytes == 0 ? 0 : Math.max(0, owedBytes - bytesPerMs * (nowMs - paidMs));
            paidMs = nowMs;
        }
        return bytesPerMs;
    }
}

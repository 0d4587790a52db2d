package io.tidemark.replication.replica;

import io.tidemark.common.disk.DirectoryWrites;
import io.tidemark.common.port.Clock;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides slow disks among the writers of a shard, by bytes. A writer is a client's connection, or the followers of a topic.
 * Each gets the rate that its directory allows, however many partitions it has. It pays for an append afterwards, so one
 * that writes less than that rate never waits. Owned by the shard; one entry for each writer with a debt.
 */
public final class DiskTurns {
    /** What a writer may owe without waiting. */
    static final int BURST_BYTES = 256 << 10;
    /** The rate changes, so a writer that waits asks again after this time at the latest. */
    public static final long MAX_DELAY_MS = 50;
    private static final long SWEEP_INTERVAL_MS = 1_000;

    private record DiskWriter(DirectoryWrites disk, Object writer) {}

    private static final class Debt {
        private double bytes;
        private long paidMs;

        Debt(long nowMs) {
            paidMs = nowMs;
        }

        /** Returns what remains. */
        double pay(double bytesPerMs, long nowMs) {
            bytes = Double.isInfinite(bytesPerMs) ? 0 : Math.max(0, bytes - bytesPerMs * (nowMs - paidMs));
            paidMs = nowMs;
            return bytes;
        }
    }

    private final Clock clock;
    private final Map<DiskWriter, Debt> debts = new HashMap<>();
    private long nextSweepMs = Long.MIN_VALUE;

    public DiskTurns(Clock clock) {
        this.clock = clock;
    }

    void charge(DirectoryWrites disk, Object writer, int bytes) {
        double bytesPerMs = disk.bytesPerMs();
        if (!debts.isEmpty())
            forgetPaidDebts();
        if (Double.isInfinite(bytesPerMs))
            return;
        long nowMs = clock.monotonicMs();
        Debt debt = debts.computeIfAbsent(new DiskWriter(disk, writer), _ -> new Debt(nowMs));
        debt.bytes = debt.pay(bytesPerMs, nowMs) + bytes;
    }

    /** Returns how long a writer is to wait before it asks again; 0 if it may append. */
    long delayMs(DirectoryWrites disk, Object writer) {
        double bytesPerMs = disk.bytesPerMs();
        if (bytesPerMs == 0)
            return MAX_DELAY_MS;
        Debt debt = Double.isInfinite(bytesPerMs) ? null : debts.get(new DiskWriter(disk, writer));
        double owedBytes = debt == null ? 0 : debt.pay(bytesPerMs, clock.monotonicMs());
        return owedBytes <= BURST_BYTES ? 0 : Math.clamp((long) (owedBytes / bytesPerMs), 1, MAX_DELAY_MS);
    }

    int size() {
        return debts.size();
    }

    private void forgetPaidDebts() {
        long nowMs = clock.monotonicMs();
        if (nowMs < nextSweepMs)
            return;
        nextSweepMs = nowMs + SWEEP_INTERVAL_MS;
        debts.entrySet().removeIf(each -> each.getValue().pay(each.getKey().disk.bytesPerMs(), nowMs) == 0);
    }
}

package io.tidemark.replication.replica;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.write.DirectoryWrites;
import io.tidemark.replication.directory.LogDirectory;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * Divides slow disks among the replicas of a shard. With a full {@link DiskShare} for each, a flood or a reassignment of many
 * partitions would leave the others almost nothing. So the waiting replicas of a topic divide one share, and the followers of a
 * directory for which no writer waits have one together. Owned by the shard.
 */
public final class DiskShares {
    /** A replica counts as waiting for the rest of such a period, and for the next one. */
    static final long PERIOD_MS = 1_000;

    private final Clock clock;
    private final Map<LogDirectory, DiskShare> catchingUp = new HashMap<>();
    private Map<Uuid, Set<Integer>> waiting = new HashMap<>();
    private Map<Uuid, Set<Integer>> waitingBefore = Map.of();
    private long periodEndMs = Long.MIN_VALUE;

    public DiskShares(Clock clock) {
        this.clock = clock;
    }

    DiskShare newShare(TopicIdPartition replica, Supplier<DirectoryWrites> disk) {
        return new DiskShare(clock, disk, () -> countWaitingWith(replica));
    }

    DiskShare forCatchingUp(LogDirectory directory) {
        return catchingUp.computeIfAbsent(directory, _ -> new DiskShare(clock, directory::writes, () -> 1));
    }

    /** Records that a replica waits, and returns how many of its topic do. */
    private int countWaitingWith(TopicIdPartition replica) {
        long nowMs = clock.monotonicMs();
        if (nowMs >= periodEndMs) {
            waitingBefore = nowMs < periodEndMs + PERIOD_MS ? waiting : Map.of();
            waiting = new HashMap<>();
            periodEndMs = nowMs + PERIOD_MS;
        }
        Set<Integer> partitions = waiting.computeIfAbsent(replica.topicId(), _ -> new HashSet<>());
        partitions.add(replica.partition());
        return Math.max(partitions.size(), waitingBefore.getOrDefault(replica.topicId(), Set.of()).size());
    }
}

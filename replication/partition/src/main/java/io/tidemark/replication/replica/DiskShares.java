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
 * partitions would leave the others almost nothing. So the waiting replicas of a topic divide one share, the waiting followers
 * of all topics divide a few, and the followers of a directory for which no writer waits have one together. Owned by the shard.
 */
public final class DiskShares {
    /** A replica counts as waiting for the rest of such a period, and for the next one. */
    static final long PERIOD_MS = 1_000;

    /** The shares of all waiting followers together. Their writers may be few, but only the leaders know them. */
    static final double FOLLOWER_SHARES = 2;

    /** The replicas that have waited within a period. */
    private record Waiting(Map<Uuid, Set<Integer>> partitions, Set<Uuid> followedTopics) {
        Waiting() {
            this(new HashMap<>(), new HashSet<>());
        }

        void add(TopicIdPartition replica, boolean isFollower) {
            partitions.computeIfAbsent(replica.topicId(), _ -> new HashSet<>()).add(replica.partition());
            if (isFollower)
                followedTopics.add(replica.topicId());
        }

        double divisor(Uuid topic, boolean isFollower) {
            int ofTopic = partitions.getOrDefault(topic, Set.of()).size();
            return isFollower ? ofTopic * Math.max(1, followedTopics.size() / FOLLOWER_SHARES) : ofTopic;
        }
    }

    private final Clock clock;
    private final Map<LogDirectory, DiskShare> catchingUp = new HashMap<>();
    private Waiting waiting = new Waiting();
    private Waiting waitingBefore = new Waiting();
    private long periodEndMs = Long.MIN_VALUE;

    public DiskShares(Clock clock) {
        this.clock = clock;
    }

    DiskShare newShare(TopicIdPartition replica, Supplier<DirectoryWrites> disk) {
        return new DiskShare(clock, disk, isFollower -> divisor(replica, isFollower));
    }

    DiskShare forCatchingUp(LogDirectory directory) {
        return catchingUp.computeIfAbsent(directory, _ -> new DiskShare(clock, directory::writes, _ -> 1));
    }

    private double divisor(TopicIdPartition replica, boolean isFollower) {
        long nowMs = clock.monotonicMs();
        if (nowMs >= periodEndMs) {
            waitingBefore = nowMs < periodEndMs + PERIOD_MS ? waiting : new Waiting();
            waiting = new Waiting();
            periodEndMs = nowMs + PERIOD_MS;
        }
        waiting.add(replica, isFollower);
        return Math.max(waiting.divisor(replica.topicId(), isFollower),
                waitingBefore.divisor(replica.topicId(), isFollower));
    }
}

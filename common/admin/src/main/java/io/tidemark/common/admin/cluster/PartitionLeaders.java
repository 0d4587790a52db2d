package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.SystemClock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Finds the partitions that have no leader before a request for them is made: the admin client would ask for metadata
 * without a pause until its timeout. Owned by one thread, which it blocks.
 */
final class PartitionLeaders {
    /** Long enough for an election. */
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(3);

    private static final long RETRY_BACKOFF_MS = 250;

    private final ClusterClient clusterClient;

    /** The partitions that were seen with a leader, and are not looked up again. */
    private final Set<TopicPartition> led = new HashSet<>();

    PartitionLeaders(ClusterClient clusterClient) {
        this.clusterClient = clusterClient;
    }

    /** Waits until all partitions have a leader; fails with the names of those that get none. */
    void require(Collection<TopicPartition> partitions) throws CommandException {
        long startNanos = SystemClock.INSTANCE.monotonicNanos();
        Map<TopicPartition, String> missing = missing(partitions);
        while (!missing.isEmpty()) {
            CommandException failure = new CommandException(AvailableOffsets.describe(missing));
            if (SystemClock.INSTANCE.monotonicNanos() - startNanos > LEADER_TIMEOUT.toNanos())
                throw failure;
            RepeatableRequest.pause(RETRY_BACKOFF_MS, failure);
            missing = missing(partitions);
        }
    }

    /** Returns the partitions that have no leader now, each with the reason. */
    Map<TopicPartition, String> missing(Collection<TopicPartition> partitions) throws CommandException {
        Set<String> topics = partitions.stream().filter(each -> !led.contains(each))
                .map(TopicPartition::topic).collect(Collectors.toSet());
        Map<TopicPartition, TopicPartitionInfo> existing = topics.isEmpty() ? Map.of()
                : TopicPartitions.byId(clusterClient.existingTopics(topics, null).values());
        existing.keySet().stream().filter(each -> TopicPartitions.hasLeader(existing.get(each)))
                .forEach(led::add);
        Map<TopicPartition, String> missing = new HashMap<>();
        partitions.stream().filter(each -> !led.contains(each))
                .forEach(each -> missing.put(each,
                        existing.containsKey(each) ? "no leader" : "no such partition"));
        return missing;
    }
}

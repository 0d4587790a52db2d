package io.tidemark.broker.replica;

import io.tidemark.replication.directory.LogDirectory;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The log directories that an operator has chosen for partitions that this broker does not hold yet, before a
 * reassignment adds them (KIP-113). Kept in memory only; at the limit the oldest entry is dropped.
 * Safe on any thread, since such a partition has no shard yet.
 */
final class PreferredDirectories {
    static final int MAX_PER_SHARD = 10_000;

    private record Choice(LogDirectory directory, long number) {}

    private final Map<TopicPartition, Choice> choices = new ConcurrentHashMap<>();
    private final NavigableMap<Long, TopicPartition> byAge = new ConcurrentSkipListMap<>();
    private final AtomicLong lastNumber = new AtomicLong();
    private final int maxChoices;

    PreferredDirectories(int shards) {
        maxChoices = shards * MAX_PER_SHARD;
    }

    void put(TopicPartition partition, LogDirectory directory) {
        Choice choice = new Choice(directory, lastNumber.incrementAndGet());
        byAge.put(choice.number(), partition);
        Choice replaced = choices.put(partition, choice);
        if (replaced != null)
            byAge.remove(replaced.number());
        Map.Entry<Long, TopicPartition> oldest = choices.size() > maxChoices ? byAge.pollFirstEntry() : null;
        if (oldest != null)
            take(oldest.getValue());
    }

    /** Removes and returns the directory for a partition that is being created, or null if none was chosen. */
    @Nullable
    LogDirectory take(TopicPartition partition) {
        Choice choice = choices.remove(partition);
        if (choice == null)
            return null;
        byAge.remove(choice.number());
        return choice.directory();
    }
}

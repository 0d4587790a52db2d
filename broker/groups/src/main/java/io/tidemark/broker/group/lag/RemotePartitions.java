package io.tidemark.broker.group.lag;

import io.tidemark.broker.peer.Peers;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/**
 * The ends of partitions of which this broker has no replica in sync, as their leaders told them last. A background job
 * asks them every few seconds while somebody wants them. Owned by a shard, except {@link #newest}.
 */
public final class RemotePartitions {
    /** The pause between two rounds of requests, in milliseconds. */
    static final int REFRESH_MS = 5_000;

    /** How long the job goes on after the last request for metrics, in milliseconds. */
    static final int IDLE_MS = 150_000;

    private final Shard shard;
    private final Peers peers;
    private final Supplier<ClusterImage> images;
    private final Clock clock;
    private Map<TopicIdPartition, NavigableSet<Long>> wanted = Map.of();
    private long wantedAtMs;
    private boolean isRunning;
    private volatile Map<TopicIdPartition, PartitionEnds> newest = Map.of();

    /**
     * Creates a job that does not run.
     *
     * @param shard the shard that owns this object
     * @param peers has connections of its own, since the responses may be large
     */
    public RemotePartitions(Shard shard, Peers peers, Supplier<ClusterImage> images, Clock clock) {
        this.shard = shard;
        this.peers = peers;
        this.images = images;
        this.clock = clock;
    }

    /**
     * Returns what is known of partitions now, without waiting. Safe on any thread.
     *
     * @param committed the offsets of groups in these partitions
     */
    Map<TopicPartition, PartitionEnds> newest(Map<TopicIdPartition, NavigableSet<Long>> committed) {
        shard.execute(() -> want(committed));
        Map<TopicPartition, PartitionEnds> found = new HashMap<>();
        known(committed.keySet()).forEach((partition, ends) -> found.put(partition.topicPartition(), ends));
        return found;
    }

    private void want(Map<TopicIdPartition, NavigableSet<Long>> committed) {
        wanted = committed;
        wantedAtMs = clock.monotonicMs();
        if (!isRunning && !committed.isEmpty())
            ask();
    }

    /** Asks all leaders at once, each for its partitions. */
    private void ask() {
        isRunning = !wanted.isEmpty() && clock.monotonicMs() - wantedAtMs < IDLE_MS;
        if (!isRunning) {
            newest = Map.of();
            return;
        }
        LeaderQueries.run(shard, peers, images.get(), wanted, this::known, true, found -> {
            newest = found;
            shard.schedule(REFRESH_MS, this::ask);
        });
    }

    /** Returns what the last round has found about these partitions. */
    private Map<TopicIdPartition, PartitionEnds> known(Set<TopicIdPartition> partitions) {
        Map<TopicIdPartition, PartitionEnds> known = new HashMap<>(newest);
        known.keySet().retainAll(partitions);
        return known;
    }

    @Override
    public String toString() {
        return "the ends of " + wanted.size() + " partitions on other brokers";
    }
}

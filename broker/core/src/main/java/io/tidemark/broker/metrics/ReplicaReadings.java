package io.tidemark.broker.metrics;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.metrics.ShardSlices;
import io.tidemark.replication.partition.Partition;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the replicas of this broker once for two sources of a page: most of the time of a shard is that in which it
 * waits for the memory of a partition that nobody uses. Owned by the thread of the metrics.
 */
public final class ReplicaReadings {
    private final ReplicaHost host;
    private final MetadataCache images;
    private @Nullable List<ReplicaReading> latest;

    public ReplicaReadings(ReplicaHost host, MetadataCache images) {
        this.host = host;
        this.images = images;
    }

    /** Reads all replicas, for this source and the next one. */
    List<ReplicaReading> read() throws InterruptedException {
        List<ReplicaReading> all = new ArrayList<>();
        TopicsImage topics = images.get().topics();
        for (ShardReplicas shard : host.shards())
            all.addAll(ShardSlices.read(shard.shard(), shard::partitions,
                    (Partition each, List<ReplicaReading> rows) -> rows
                            .add(ReplicaReading.of(each, topics))));
        latest = all;
        return all;
    }

    /** Returns what the first source has read, and forgets it. */
    public List<ReplicaReading> take() throws InterruptedException {
        List<ReplicaReading> all = latest == null ? read() : latest;
        latest = null;
        return all;
    }
}

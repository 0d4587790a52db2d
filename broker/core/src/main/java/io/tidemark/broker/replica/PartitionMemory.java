package io.tidemark.broker.replica;

import io.tidemark.common.budget.MemoryAccount;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.TopicsImage;

/**
 * Counts the heap of this broker's replicas, of their segments and of the topics in the metadata, and computes how many
 * replicas fit into the budget. The active controller enforces that number, so an assigned replica always opens. Owned by
 * the shard that applies the metadata.
 */
public final class PartitionMemory {
    /**
     * A leader or follower with its log, an open active segment and its part of the metrics page. Producer states and a
     * leader's fetch sessions have budgets of their own.
     */
    static final int REPLICA_BYTES = 5_800;

    /** A partition and a topic in one image of the metadata. */
    static final int IMAGE_PARTITION_BYTES = 45;
    static final int IMAGE_TOPIC_BYTES = 500;

    private final int brokerId;
    private final int imageCount;
    private final MetadataCache images;
    private final ReplicaHost host;
    private final MemoryBudget budget;
    private final MemoryAccount account;

    public PartitionMemory(NodeConfig node, MetadataCache images, ReplicaHost host, MemoryBudget budget) {
        this.brokerId = node.nodeId();
        this.imageCount = node.roles().contains(NodeConfig.Role.CONTROLLER) ? 2 : 1;
        this.images = images;
        this.host = host;
        this.budget = budget;
        this.account = new MemoryAccount(budget);
    }

    /** Updates the use of the budget, and returns how many replicas this broker can have, with those that it has. */
    public int replicaCapacity() {
        TopicsImage topics = images.get().topics();
        long otherBytes = imageCount * imageBytes(topics)
                + host.shards().stream().mapToLong(ShardReplicas::segmentBytes).sum();
        account.set(otherBytes + (long) topics.replicaCount(brokerId) * REPLICA_BYTES);
        return Math.clamp((budget.limitBytes() - otherBytes) / REPLICA_BYTES, 0, Integer.MAX_VALUE);
    }

    private static long imageBytes(TopicsImage topics) {
        return (long) topics.partitionCount() * IMAGE_PARTITION_BYTES
                + (long) topics.size() * IMAGE_TOPIC_BYTES;
    }
}

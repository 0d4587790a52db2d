package io.tidemark.broker.repair;

import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.repair.ScrubRun;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * Reads the replicas again that were damaged when the previous process of this broker ended: only the metadata has
 * them. They count as damaged until then. Owned by the shard that applies the metadata, except what runs on the shards
 * of the replicas.
 */
public final class DamageRecheck {
    /** How often to look whether the logs are open, and whether they were read. */
    static final long CHECK_MS = 500;

    private final int brokerId;
    private final ReplicaHost replicas;
    private final DamagedReplicas damaged;
    private long ownEpoch = -1;
    private boolean isDone;

    public DamageRecheck(int brokerId, ReplicaHost replicas, DamagedReplicas damaged) {
        this.brokerId = brokerId;
        this.replicas = replicas;
        this.damaged = damaged;
    }

    /** Called when the broker has registered with a new epoch. */
    public void onRegistered(long brokerEpoch, ClusterImage image) {
        ownEpoch = brokerEpoch;
        onImage(image);
    }

    /** Called with each new image. Only the first one with this process's registration matters. */
    public void onImage(ClusterImage image) {
        BrokerImage self = image.brokers().broker(brokerId);
        if (isDone || self == null || self.epoch() != ownEpoch)
            return;
        isDone = true;
        for (TopicImage topic : image.topics().all()) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                PartitionImage partition = topic.partitions().get(i);
                if (partition.isDamaged(brokerId))
                    damaged.addUnread(new TopicIdPartition(topic.id(), i, topic.name()));
            }
        }
        if (!damaged.unread().isEmpty())
            replicas.shards().forEach(each -> each.shard().execute(() -> check(each, null, Set.of())));
    }

    /**
     * Reads the logs that are open by now, and waits for the others.
     *
     * @param reading those that {@code run} reads
     */
    private void check(ShardReplicas shard, @Nullable ScrubRun run, Set<TopicIdPartition> reading) {
        ScrubRun current = run;
        Set<TopicIdPartition> next = reading;
        if (current != null && current.progress().isDone()) {
            reading.forEach(damaged::markRead);
            current = null;
        }
        Set<TopicIdPartition> unread = damaged.unread().stream()
                .filter(each -> replicas.of(each.topicPartition()).equals(shard)).collect(Collectors.toSet());
        if (unread.isEmpty())
            return;
        if (current == null) {
            next = unread.stream().filter(each -> shard.find(each) instanceof PartitionLookup.Hosted)
                    .collect(Collectors.toSet());
            current = next.isEmpty() ? null : shard.scrub(next::contains, true);
        }
        ScrubRun started = current;
        Set<TopicIdPartition> now = next;
        shard.shard().schedule(CHECK_MS, () -> check(shard, started, now));
    }
}

package io.tidemark.broker.scheduler;

import io.tidemark.broker.replica.LeadershipListener;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/** The schedulers of the partitions that this broker leads. Thread-safe. */
public final class HostedSchedulers implements LeadershipListener {
    private final SchedulerContext context;
    /** Each value is owned by its shard. */
    private final Map<Shard, Map<TopicIdPartition, PartitionScheduler>> byShard = new HashMap<>();

    /** @param replicas not started yet */
    public HostedSchedulers(SchedulerContext context, ReplicaHost replicas) {
        this.context = context;
        for (ShardReplicas each : replicas.shards()) {
            byShard.put(each.shard(), new HashMap<>());
            each.setScheduleListener(this);
        }
    }

    @Override
    public void changed(Partition partition) {
        partition.shard().execute(() -> update(partition));
    }

    /** A read-only copy has no scheduler. Its promotion comes with a new leader epoch. */
    @SuppressWarnings("ReferenceEquality") // A replica that was removed and assigned again is another object.
    private void update(Partition partition) {
        PartitionRegistration registration = partition.registration();
        int epoch = partition.isLeader() && registration != null && !registration.isReadOnly()
                ? registration.leaderEpoch() : -1;
        PartitionScheduler known = find(partition.shard(), partition.id());
        if (known != null) {
            if (known.parts().replica() == partition ? known.parts().leaderEpoch() == epoch : epoch < 0)
                return;
            hostedOn(partition.shard()).remove(partition.id());
            known.close();
        }
        if (epoch >= 0) {
            PartitionScheduler next = new PartitionScheduler(context, partition, epoch,
                    known != null ? context.images().brokerId() : livePredecessor(partition));
            hostedOn(partition.shard()).put(partition.id(), next);
            next.begin();
        }
    }

    /** A round ends with its process, so neither a fenced broker nor an earlier process of this one counts. */
    private int livePredecessor(Partition partition) {
        int broker = partition.previousLeader();
        return broker != context.images().brokerId() && context.images().isAlive(broker) ? broker
                : PartitionImage.NO_LEADER;
    }

    /** Lets no further round begin, and returns when the running ones have ended. Called once, before the broker stops. */
    public CompletableFuture<Void> drain() {
        return CompletableFuture.allOf(context.first().drain(), context.retries().drain());
    }

    /** Called on that shard, as is {@link #on}. */
    @Nullable
    PartitionScheduler find(Shard shard, TopicIdPartition partition) {
        return hostedOn(shard).get(partition);
    }

    Collection<PartitionScheduler> on(Shard shard) {
        return hostedOn(shard).values();
    }

    private Map<TopicIdPartition, PartitionScheduler> hostedOn(Shard shard) {
        return Objects.requireNonNull(byShard.get(shard));
    }

    SchedulerContext context() {
        return context;
    }
}

package io.tidemark.broker.scheduler;

import io.tidemark.broker.replica.LeadershipListener;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.CompanionTable;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaShard;
import java.util.Collection;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/** The schedulers of the partitions that this broker leads. Each migrates with its partition. Thread-safe. */
public final class HostedSchedulers implements LeadershipListener {
    private final SchedulerContext context;
    private final CompanionTable<TopicIdPartition, PartitionScheduler> schedulers = new CompanionTable<>();

    /** @param replicas not started yet */
    public HostedSchedulers(SchedulerContext context, ReplicaHost replicas) {
        this.context = context;
        replicas.shards().forEach(each -> each.setScheduleListener(this));
    }

    @Override
    public void changed(Partition partition) {
        ReplicaShard shard = partition.replicaShard();
        shard.execute(() -> update(shard));
    }

    /** A read-only copy has no scheduler. Its promotion comes with a new leader epoch. */
    @SuppressWarnings("ReferenceEquality") // A replica that was removed and assigned again has another ReplicaShard.
    private void update(ReplicaShard shard) {
        Partition partition = shard.replica();
        PartitionRegistration registration = partition.registration();
        int epoch = partition.isLeader() && registration != null && !registration.isReadOnly()
                ? registration.leaderEpoch() : -1;
        PartitionScheduler known = find(partition.shard(), partition.id());
        if (known != null) {
            if (known.parts().shard() == shard ? known.leaderEpoch() == epoch : epoch < 0)
                return;
            schedulers.remove(known.parts().shard(), partition.id());
            known.close();
        }
        if (epoch >= 0) {
            PartitionScheduler next = new PartitionScheduler(context, shard, epoch);
            schedulers.put(shard, partition.id(), next);
            next.begin();
        }
    }

    /** Called on that shard, as is {@link #on}. */
    @Nullable
    PartitionScheduler find(Shard shard, TopicIdPartition partition) {
        return schedulers.on(shard).get(partition);
    }

    Collection<PartitionScheduler> on(Shard shard) {
        return schedulers.on(shard).values();
    }

    SchedulerContext context() {
        return context;
    }
}

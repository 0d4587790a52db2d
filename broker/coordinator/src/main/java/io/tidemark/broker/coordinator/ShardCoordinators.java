package io.tidemark.broker.coordinator;

import io.tidemark.broker.replica.LeadershipListener;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * The coordinators of one kind on one shard, for the partitions that this broker leads. Owned by the shard.
 *
 * @param <M> the state machine
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
final class ShardCoordinators<M extends StateMachine<S, R>, S, R> implements LeadershipListener {
    private final CoordinatorKind<M, S, R> kind;
    private final Shard shard;
    private final Clock clock;
    private final Executor io;
    private final CoordinatorMemory<S> memory;
    private final SlicePacer pacer;
    private final Map<Integer, Coordinator<M, S, R>> byPartition = new HashMap<>();

    ShardCoordinators(CoordinatorKind<M, S, R> kind, Shard shard, Clock clock, Executor io,
            CoordinatorMemory<S> memory) {
        this.kind = kind;
        this.shard = shard;
        this.clock = clock;
        this.io = io;
        this.memory = memory;
        pacer = new SlicePacer(clock);
    }

    Shard shard() {
        return shard;
    }

    @Override
    public void changed(Partition partition) {
        shard.execute(() -> update(partition));
    }

    /**
     * Starts or ends a coordinator. If the partition was deleted and created again meanwhile, the old one does not
     * lead.
     */
    private void update(Partition partition) {
        int number = partition.id().partition();
        PartitionRegistration registration = partition.registration();
        boolean leads = partition.isLeader() && registration != null;
        int epoch = leads && registration != null ? registration.leaderEpoch() : -1;
        Coordinator<M, S, R> known = byPartition.get(number);
        if (known != null && (known.isOf(partition, epoch) || (!leads && !known.isOf(partition))))
            return;
        if (known != null) {
            byPartition.remove(number);
            known.end();
        }
        if (leads && registration != null) {
            Coordinator<M, S, R> next = new Coordinator<>(kind, partition, epoch, shard, clock, io,
                    memory.open(registration.leader(), registration.replicas().size()), pacer);
            byPartition.put(number, next);
            next.load();
        }
    }

    void submit(int partition, CoordinatorRuntime.Operation<M, S, R> operation, Consumer<Errors> refused) {
        Coordinator<M, S, R> coordinator = byPartition.get(partition);
        if (coordinator == null)
            refused.accept(Errors.NOT_COORDINATOR);
        else
            coordinator.submit(operation, refused);
    }

    void endTransaction(int partition, TransactionEnd end, Consumer<Errors> outcome) {
        Coordinator<M, S, R> coordinator = byPartition.get(partition);
        if (coordinator == null)
            outcome.accept(Errors.NOT_COORDINATOR);
        else
            coordinator.endTransaction(end, outcome);
    }

    List<Coordinator<M, S, R>> all() {
        return new ArrayList<>(byPartition.values());
    }
}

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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The coordinators of one kind for the partitions that this broker leads. The methods are called on the shard that they name.
 *
 * @param <M> the state machine
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
final class HostedCoordinators<M extends StateMachine<S, R>, S, R> implements LeadershipListener {
    private final CoordinatorKind<M, S, R> kind;
    private final Clock clock;
    private final Executor io;
    private final CoordinatorMemory<S> memory;
    private final Map<Shard, SlicePacer> pacers = new ConcurrentHashMap<>();
    /** Each value is owned by its shard. */
    private final Map<Shard, Map<Integer, Coordinator<M, S, R>>> byShard = new ConcurrentHashMap<>();

    HostedCoordinators(CoordinatorKind<M, S, R> kind, Clock clock, Executor io, CoordinatorMemory<S> memory) {
        this.kind = kind;
        this.clock = clock;
        this.io = io;
        this.memory = memory;
    }

    @Override
    public void changed(Partition partition) {
        partition.shard().execute(() -> update(partition));
    }

    /**
     * Starts or ends a coordinator. If the partition was deleted and created again meanwhile, the old one does not
     * lead.
     */
    private void update(Partition partition) {
        Shard shard = partition.shard();
        int number = partition.id().partition();
        PartitionRegistration registration = partition.registration();
        boolean leads = partition.isLeader() && registration != null;
        int epoch = leads && registration != null ? registration.leaderEpoch() : -1;
        Coordinator<M, S, R> known = find(shard, number);
        if (known != null && (known.isOf(partition, epoch) || (!leads && !known.isOf(partition))))
            return;
        if (known != null) {
            hostedOn(shard).remove(number);
            known.end();
        }
        if (leads && registration != null) {
            Coordinator<M, S, R> next = new Coordinator<>(kind, partition, epoch, clock, io,
                    memory.open(registration.leader(), registration.replicas().size()), pacerOf(shard));
            hostedOn(shard).put(number, next);
            next.load();
        }
    }

    private Map<Integer, Coordinator<M, S, R>> hostedOn(Shard shard) {
        Map<Integer, Coordinator<M, S, R>> known = byShard.get(shard);
        return known != null ? known : byShard.computeIfAbsent(shard, _ -> new HashMap<>());
    }

    private SlicePacer pacerOf(Shard shard) {
        return pacers.computeIfAbsent(shard, _ -> new SlicePacer(clock));
    }

    @Nullable
    Coordinator<M, S, R> find(Shard on, int partition) {
        return hostedOn(on).get(partition);
    }

    void submit(Shard on, int partition, CoordinatorRuntime.Operation<M, S, R> operation,
            Consumer<Errors> refused) {
        Coordinator<M, S, R> coordinator = find(on, partition);
        if (coordinator == null)
            refused.accept(Errors.NOT_COORDINATOR);
        else
            coordinator.submit(operation, refused);
    }

    void endTransaction(Shard on, int partition, TransactionEnd end, Consumer<Errors> outcome) {
        Coordinator<M, S, R> coordinator = find(on, partition);
        if (coordinator == null)
            outcome.accept(Errors.NOT_COORDINATOR);
        else
            coordinator.endTransaction(end, outcome);
    }

    List<Coordinator<M, S, R>> all(Shard on) {
        return new ArrayList<>(hostedOn(on).values());
    }
}

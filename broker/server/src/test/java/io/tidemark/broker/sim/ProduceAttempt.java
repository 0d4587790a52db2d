package io.tidemark.broker.sim;

import io.tidemark.broker.replica.ReplicaMigration;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.replication.flow.SimulatedWrite;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceListener;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A batch at a broker: checks that the partition completes it exactly once, after it has released the records. */
final class ProduceAttempt implements ProduceListener {
    private static final int MIN_TIMEOUT_MS = 300;

    private final SimulatedPartition partition;
    private final ClusterBroker.Incarnation incarnation;
    private final Partition here;
    private final Consumer<ProduceResult> callback;
    private final long sinceMs;
    private int recordsDone;
    private int answered;

    private ProduceAttempt(SimulatedPartition partition, ClusterBroker.Incarnation incarnation,
            Partition here, Consumer<ProduceResult> callback) {
        this.partition = partition;
        this.incarnation = incarnation;
        this.here = here;
        this.callback = callback;
        sinceMs = incarnation.broker().world.nowMs();
    }

    /**
     * Appends a batch to a broker's replica, on the replica's shard.
     *
     * @param callback is called there with the result
     */
    static void begin(SimulatedPartition partition, ClusterBroker.Incarnation incarnation, ByteBuffer batch,
            int acks, BooleanSupplier isDisconnected, Consumer<ProduceResult> callback) {
        ClusterWorld world = incarnation.broker().world;
        Consumer<ShardReplicas> write = on -> {
            switch (on.find(partition.id())) {
                case PartitionLookup.Unavailable(var error) -> callback.accept(ProduceResult.failed(error));
                case PartitionLookup.Hosted(Partition here) -> {
                    ProduceAttempt attempt = new ProduceAttempt(partition, incarnation, here, callback);
                    world.requests.add(attempt);
                    here.admit(new SimulatedWrite(here, new ProduceRequest(batch, AppendOrigin.CLIENT, acks,
                            MIN_TIMEOUT_MS + world.random.nextInt(MIN_TIMEOUT_MS),
                            ProduceRequest.ANY_EPOCH, attempt), isDisconnected));
                }
            }
        };
        ReplicaMigration migration = incarnation.replicas.migrations().of(partition.id());
        if (migration == null || !migration.defer(write)) {
            ShardReplicas on = incarnation.replicas.of(partition.id().topicPartition());
            on.shard().execute(() -> write.accept(on));
        }
    }

    @Override
    public void recordsDone() {
        recordsDone++;
    }

    @Override
    public void answered(ProduceResult result) {
        answered++;
        if (answered > 1 || recordsDone != 1)
            throw new AssertionError("answer " + answered + " after records " + recordsDone + ": " + result);
        PartitionRegistration known = here.registration();
        if (result.baseOffset() >= 0 && known != null && here.isLeader())
            partition.history().appended(known.leaderEpoch(), incarnation.broker().id);
        callback.accept(result);
    }

    /** Returns whether the response is overdue; a request to a crashed process never is. */
    boolean isOverdue(long afterMs) {
        return answered == 0 && !incarnation.isOver()
                && incarnation.broker().world.nowMs() - sinceMs > afterMs;
    }

    @Override
    public String toString() {
        return "a request to broker " + incarnation.broker().id + " at " + sinceMs + " ms";
    }
}

package io.tidemark.broker.sim.load;

import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.broker.sim.SimulatedPartition;
import io.tidemark.replication.partition.Partition;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/** The batches of one partition, each with one record. Checks that its leader stores each of them once. */
final class StoredBatches {
    /** A batch without its bytes, which are created only when a broker reads it. */
    record Batch(StoredBatches target, int number, int bytes, int acks, long createdMs) {}

    final SimulatedPartition partition;
    final ClusterBroker leader;
    private final BitSet stored = new BitSet();

    /** The bytes below each offset, so that no check depends on the product's own estimate. */
    private final List<Long> bytesBelow = new ArrayList<>(List.of(0L));
    private int created;

    StoredBatches(SimulatedPartition partition, ClusterBroker leader) {
        this.partition = partition;
        this.leader = leader;
    }

    Batch create(int bytes, int acks, long nowMs) {
        return new Batch(this, created++, bytes, acks, nowMs);
    }

    Partition replica() {
        return Objects.requireNonNull(Objects.requireNonNull(leader.incarnation()).readable(partition.id()));
    }

    /** Called when the leader has written a batch, or refused it. */
    void recordsDone(Batch batch) {
        if (replica().log().logEndOffset() < bytesBelow.size())
            return;
        if (stored.get(batch.number))
            throw new AssertionError(batch + " is stored twice");
        stored.set(batch.number);
        bytesBelow.add(bytesBelow.getLast() + batch.bytes);
    }

    long committedBytes() {
        return bytesBelow.get((int) replica().log().highWatermark());
    }

    long unreplicatedBytes() {
        return bytesBelow.getLast() - committedBytes();
    }

    /** Returns whether the log has all batches that were created, and no others. */
    boolean isComplete() {
        return stored.cardinality() == created && replica().log().logEndOffset() == created;
    }

    @Override
    public String toString() {
        return partition.toString();
    }
}

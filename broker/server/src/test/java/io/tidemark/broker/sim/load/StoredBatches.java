package io.tidemark.broker.sim.load;

import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.SimulatedPartition;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.Partition;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The batches of one partition, each with one record, and the offsets at which its leader's log has them. */
final class StoredBatches {
    /** A batch without its bytes. Its record begins with its number. */
    record Batch(StoredBatches target, int number, PipeliningWriter writer, int bytes, long createdMs) {}

    final SimulatedPartition partition;
    final int firstLeader;
    private final ClusterWorld world;
    private final List<Batch> created = new ArrayList<>();
    private final List<Batch> byOffset = new ArrayList<>();

    /** The bytes below each offset, so that no check depends on the product's own estimate. */
    private final List<Long> bytesBelow = new ArrayList<>(List.of(0L));

    private int leaderEpoch;
    private int highWatermark;

    StoredBatches(ClusterWorld world, SimulatedPartition partition, int firstLeader) {
        this.world = world;
        this.partition = partition;
        this.firstLeader = firstLeader;
    }

    Batch create(PipeliningWriter writer, int bytes, long nowMs) {
        created.add(new Batch(this, created.size(), writer, bytes, nowMs));
        return created.getLast();
    }

    /** Returns the leader by the newest metadata, or -1. */
    int leader() {
        return partition.in(world.controller.image()).leader();
    }

    /** Reads what the leader has appended. Must be called before retention can delete it. */
    void readLog() {
        PartitionImage now = partition.in(world.controller.image());
        ClusterBroker.Incarnation leader = now.hasLeader() ? world.broker(now.leader()).incarnation() : null;
        Partition replica = leader == null ? null : leader.readable(partition.id());
        if (replica == null || !replica.isLeader())
            return;
        PartitionLog log = replica.log();
        if (now.leaderEpoch() != leaderEpoch) {
            leaderEpoch = now.leaderEpoch();
            byOffset.subList((int) log.logStartOffset(), byOffset.size()).clear();
            bytesBelow.subList(byOffset.size() + 1, bytesBelow.size()).clear();
        }
        for (History.ObservedRecord each : History.records(log, byOffset.size(), log.logEndOffset())) {
            if (each.offset() != byOffset.size())
                throw new AssertionError(partition + " lacks offset " + byOffset.size());
            byOffset.add(created.get(each.value()));
            bytesBelow.add(bytesBelow.getLast() + byOffset.getLast().bytes);
        }
        highWatermark = (int) log.highWatermark();
    }

    long committedBytes() {
        return bytesBelow.get(highWatermark);
    }

    long unreplicatedBytes() {
        return bytesBelow.getLast() - committedBytes();
    }

    /** Returns the batches that the log lacks. */
    Stream<Batch> missing() {
        BitSet stored = new BitSet();
        byOffset.forEach(each -> stored.set(each.number));
        return created.stream().filter(each -> !stored.get(each.number));
    }

    /** Returns each copy of a batch after its first. */
    List<Batch> duplicates() {
        Set<Integer> seen = new HashSet<>();
        return byOffset.stream().filter(each -> !seen.add(each.number)).toList();
    }

    void requireAcknowledgedAtTheirOffsets() {
        for (History.Acknowledged each : partition.history().acknowledged()) {
            if (each.offset() >= byOffset.size() || byOffset.get((int) each.offset()).number != each.value())
                throw new AssertionError(each + " of " + partition + " is lost");
        }
    }

    @Override
    public String toString() {
        return partition.toString();
    }
}

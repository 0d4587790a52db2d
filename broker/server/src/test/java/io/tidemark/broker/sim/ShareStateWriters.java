package io.tidemark.broker.sim;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.Partition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;

/**
 * A workload of share partitions, whose leaders store their state. The cluster has only the topic
 * {@code __share_group_state}; the groups also read that one.
 */
public final class ShareStateWriters implements Workload {
    private static final int GROUPS = 5;
    private static final int COLD_GROUPS = 2;
    private static final int WRITES_OF_COLD = 10;

    /** More than twice what all groups need, with the obsolete records that are never worth a new snapshot. */
    private static final int MAX_LOG_RECORDS = 2 * GROUPS * (ClusterWorld.UPDATES_PER_SNAPSHOT + 1) + 110;

    /** Like {@link io.tidemark.broker.sim.SeedRunner}, with leaders of share partitions. */
    public static final class Runner implements LongConsumer {
        @Override
        public void accept(long seed) {
            new ClusterWorld(seed, new ShareStateWriters()).run();
        }
    }

    /** The type of a snapshot, with which its key begins. The rest of a key names the share partition. */
    private static final short SNAPSHOT = 0;

    private record LogStart(int leaderEpoch, long offset) {}

    private final Map<Partition, LogStart> leadersStarts = new WeakHashMap<>();
    private final Map<ClusterBroker.Incarnation, ShareStateServer> servers = new WeakHashMap<>();
    private final List<ShareStateWriter> writers = new ArrayList<>();
    private long deleted;

    @Override
    public List<String> topics() {
        return List.of(Topic.SHARE_GROUP_STATE_TOPIC_NAME);
    }

    @Override
    public boolean losesRecords() {
        return false;
    }

    @Override
    public void onProcessCreated(ClusterBroker.Incarnation incarnation, Executor io) {
        servers.put(incarnation, new ShareStateServer(incarnation, io));
    }

    /** Returns the store of a process. */
    ShareStateStore of(ClusterBroker.Incarnation incarnation) {
        return Objects.requireNonNull(servers.get(incarnation)).store();
    }

    @Override
    public void begin(ClusterWorld world) {
        // Without cold groups, the log is pruned up to snapshots that have only just been written.
        int cold = world.random.fork("cold groups").oneIn(2) ? 0 : COLD_GROUPS;
        for (int i = 0; i < GROUPS; i++)
            writers.add(new ShareStateWriter(world, this,
                    new SharePartitionId("group-" + i, world.partitions.getFirst().id().topicId(), 0),
                    i < cold ? WRITES_OF_COLD : Integer.MAX_VALUE));
    }

    @Override
    public void stop() {
        writers.forEach(ShareStateWriter::stop);
    }

    /** Only a leader that has just deleted records is checked: the high watermark of a new one may be old. */
    @Override
    public void check(ClusterWorld world, ClusterBroker broker, SimulatedPartition partition,
            Partition here) {
        PartitionRegistration known = here.registration();
        if (!here.isLeader() || known == null)
            return;
        LogStart now = new LogStart(known.leaderEpoch(), here.log().logStartOffset());
        LogStart before = leadersStarts.put(here, now);
        if (before != null && before.leaderEpoch == now.leaderEpoch && before.offset < now.offset)
            requireCommittedSnapshots(partition, here.log());
    }

    /** The next leader may have only the committed records, and an update is useless without a snapshot. */
    private static void requireCommittedSnapshots(SimulatedPartition partition, PartitionLog log) {
        Map<ByteBuffer, Boolean> hasSnapshot = new HashMap<>();
        for (ByteBuffer piece : History.pieces(log, log.logStartOffset(), log.highWatermark())) {
            for (Record each : MemoryRecords.readableRecords(piece).records()) {
                ByteBuffer key = each.key();
                boolean isSnapshot = key.getShort() == SNAPSHOT;
                if (each.offset() >= log.logStartOffset())
                    hasSnapshot.merge(key, isSnapshot, Boolean::logicalOr);
            }
        }
        if (hasSnapshot.containsValue(false))
            throw new AssertionError(partition + " has updates without a committed snapshot between offsets "
                    + log.logStartOffset() + " and " + log.highWatermark());
    }

    @Override
    public void compare(SimulatedPartition partition, List<History.ObservedRecord> log) {}

    /** Checks that a new leader of each share partition can read its state, and that obsolete records were deleted. */
    @Override
    public void checkFinalState(ClusterWorld world) {
        writers.forEach(ShareStateWriter::readFinalState);
        world.runFor(5_000);
        writers.forEach(ShareStateWriter::requireRead);
        for (SimulatedPartition partition : world.partitions)
            checkLength(partition, world);
    }

    private void checkLength(SimulatedPartition partition, ClusterWorld world) {
        ClusterBroker.Incarnation leader = world.broker(partition.in(world.controller.image()).leader())
                .incarnation();
        Partition here = leader == null ? null : leader.readable(partition.id());
        if (here == null)
            throw new AssertionError(partition + " has no leader");
        long length = here.log().logEndOffset() - here.log().logStartOffset();
        if (length > MAX_LOG_RECORDS)
            throw new AssertionError(partition + " still has " + length + " records");
        deleted += here.log().logStartOffset();
    }

    /** Returns the number of obsolete records that were deleted. */
    long deleted() {
        return deleted;
    }

    long sum(ToLongFunction<ShareStateWriter> figure) {
        return writers.stream().mapToLong(figure).sum();
    }
}

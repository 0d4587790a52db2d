package io.tidemark.broker.sim;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.internals.Topic;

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

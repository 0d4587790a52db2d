package io.tidemark.broker.sim;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.History.ObservedRecord;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.tier.RemoteLog;
import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The workload of {@link ClusterProducers} on partitions whose old segments are in remote storage, with readers of all
 * that is there.
 */
final class TieredClients implements Workload {
    private static final int MAX_SEGMENT_MS = 400;
    private static final int MAX_LOCAL_BYTES = 6_000;

    private static final int MAX_LOCAL_MS = 3_000;

    /** One seed in so many has a long outage. */
    private static final int LONG_OUTAGES = 25;
    private static final int LONG_OUTAGE_MS = 300_000;

    /** The longest time after which a leader tries again. */
    private static final int RETRY_MS = 60_000;

    private static final long REPEATING_PRODUCER_ID = 99;

    private final boolean hasLateRetries;
    private final List<CarelessProducer> repeaters = new ArrayList<>();
    private final ClusterProducers producers = new ClusterProducers();
    private final List<WholeLogReader> readers = new ArrayList<>();

    /** The greatest log start offset of each partition that was in the store. */
    private final Map<SimulatedPartition, Long> starts = new HashMap<>();

    /** The offset up to which each partition was in the store at some time. */
    private final Map<SimulatedPartition, Long> stored = new HashMap<>();
    private @Nullable ClusterWorld world;
    private boolean hasRetention;

    private long stoppedMs = Long.MAX_VALUE;

    TieredClients() {
        this(false);
    }

    private TieredClients(boolean hasLateRetries) {
        this.hasLateRetries = hasLateRetries;
    }

    /**
     * Adds a producer that sends its only batch again and again, long after it has left the disks. No record is
     * deleted, so every leader must know the batch.
     */
    static TieredClients withLateRetries() {
        return new TieredClients(true);
    }

    @Override
    public boolean losesRecords() {
        return !hasLateRetries;
    }

    @Override
    public List<String> topics() {
        return producers.topics();
    }

    @Override
    public boolean hasRemoteStorage() {
        return true;
    }

    @Override
    public Map<String, String> settings(ClusterSeed seed) {
        SeededRandomness random = new SeededRandomness(seed.seed()).fork("remote storage of topics");
        hasRetention = random.oneIn(3) && losesRecords();
        Map<String, String> settings = new TreeMap<>(Map.of("remote.storage.enable", "true", "segment.ms",
                "" + (100 + random.nextInt(MAX_SEGMENT_MS)), "retention.bytes",
                hasRetention ? "" + (6_000 + random.nextInt(20_000)) : "-1"));
        if (random.oneIn(2))
            settings.put("local.retention.bytes", "" + random.nextInt(MAX_LOCAL_BYTES));
        else
            settings.put("local.retention.ms", "" + random.nextInt(MAX_LOCAL_MS));
        return settings;
    }

    @Override
    public void onProcessCreated(ClusterBroker.Incarnation incarnation, Executor io) {
        producers.onProcessCreated(incarnation, io);
    }

    @Override
    public void begin(ClusterWorld world) {
        this.world = world;
        producers.begin(world);
        world.partitions.forEach(each -> readers.add(new WholeLogReader(world, each)));
        if (hasLateRetries)
            world.partitions.forEach(each -> repeaters.add(repeater(world, each)));
    }

    private static CarelessProducer repeater(ClusterWorld world, SimulatedPartition partition) {
        byte[] value = ByteBuffer.allocate(Integer.BYTES).putInt(world.nextValue()).array();
        return new CarelessProducer(world, partition,
                (_, _) -> Batches.idempotent(REPEATING_PRODUCER_ID, (short) 0, 0,
                        world.scheduler.clock().wallMs(), value));
    }

    /** Returns how many records were read from the remote storage. */
    long remoteReads() {
        return readers.stream().mapToLong(WholeLogReader::remoteReads).sum();
    }

    // ---- invariants

    @Override
    public void check(ClusterWorld world, ClusterBroker broker, SimulatedPartition partition,
            Partition here) {
        ClusterBroker.Incarnation incarnation = broker.incarnation();
        if (incarnation == null)
            return;
        if (here.isLeader() && partition.isLedBy(incarnation)) {
            FoundOffset start = incarnation.onShardOf(partition.id(), () -> WholeLogReader.earliest(here));
            if (start.error() == Errors.NONE)
                logStartNeverGoesBack(world, partition, start.offset(), incarnation);
        }
        nothingLeavesTheDisksBeforeItIsStored(world, partition, here);
    }

    /** As long as nothing is stored, a deletion may be lost with the leader until it is acknowledged, as without a store. */
    private void logStartNeverGoesBack(ClusterWorld world, SimulatedPartition partition, long start,
            ClusterBroker.Incarnation incarnation) {
        long before = starts.getOrDefault(partition, 0L);
        if (start > before)
            starts.put(partition, Math.max(before,
                    Math.min(start, world.remoteStorage().contentOf(partition.id()).startOffset())));
        if (start < before)
            throw new AssertionError("the log start offset of " + partition + " was " + before + ", and "
                    + incarnation + " has " + start);
        long deleted = partition.history().greatestDeletion();
        if (!hasRetention && start > deleted)
            throw new AssertionError(incarnation + " has " + partition + " from " + start
                    + " on, and only the records below " + deleted + " were to be deleted");
    }

    private void nothingLeavesTheDisksBeforeItIsStored(ClusterWorld world, SimulatedPartition partition,
            Partition here) {
        long start = here.log().logStartOffset();
        if (start <= partition.history().greatestDeletion() || start <= stored.getOrDefault(partition, 0L))
            return;
        long end = world.remoteStorage().contentOf(partition.id()).endOffset();
        stored.merge(partition, end, Math::max);
        if (start > end)
            throw new AssertionError(here + " begins at " + start + ", and the store has " + partition
                    + " up to " + end);
    }

    // ---- the end

    @Override
    public void stop() {
        producers.stop();
        repeaters.forEach(CarelessProducer::stop);
        ClusterWorld world = Objects.requireNonNull(this.world);
        if (world.random.fork("long outage").oneIn(LONG_OUTAGES)) {
            world.remoteStorage().takeDown();
            world.runFor(LONG_OUTAGE_MS);
            world.remoteStorage().heal();
            world.runFor(RETRY_MS);
        }
    }

    @Override
    public boolean isIdle(ClusterWorld world) {
        if (!producers.isIdle(world)
                || !readers.stream().allMatch(each -> isAllStored(world, each.partition())))
            return false;
        if (stoppedMs == Long.MAX_VALUE)
            stoppedMs = world.nowMs();
        return readers.stream().allMatch(each -> {
            PartitionLog log = leaderLog(world, each.partition());
            return log != null && each.hasReadAll(stoppedMs, log.logEndOffset());
        });
    }

    /** Returns whether all closed segments are in the store, and have left the leader's disk. */
    static boolean isAllStored(ClusterWorld world, SimulatedPartition partition) {
        PartitionLog log = leaderLog(world, partition);
        if (log == null
                || (log.config().tiering().local().bytes() < 0 && new LogRestoration(log).hasClosedSegment()))
            return false;
        RemoteLog there = world.remoteStorage().contentOf(partition.id());
        return new LogRestoration(log).closedWith(Math.max(there.endOffset(), log.logStartOffset())) == null;
    }

    static @Nullable PartitionLog leaderLog(ClusterWorld world,
            SimulatedPartition partition) {
        int leader = partition.in(world.controller.image()).leader();
        ClusterBroker.Incarnation incarnation = leader < 0 ? null : world.broker(leader).incarnation();
        Partition here = incarnation == null ? null : incarnation.readable(partition.id());
        return here == null ? null : here.log();
    }

    @Override
    public void compare(SimulatedPartition partition, List<ObservedRecord> log) {
        List<ObservedRecord> all = new ArrayList<>();
        for (WholeLogReader each : readers) {
            if (each.partition().equals(partition))
                all.addAll(each.records());
        }
        long start = all.isEmpty() ? Long.MAX_VALUE : all.getFirst().offset();
        if (!new HashSet<>(all).containsAll(log.stream().filter(each -> each.offset() >= start).toList()))
            throw new AssertionError(
                    "the readers of " + partition + " have found " + all + ", and not " + log);
        producers.compare(partition, all);
        List<ObservedRecord> repeated = all.stream()
                .filter(each -> each.producerId() == REPEATING_PRODUCER_ID).toList();
        if (repeated.size() > 1)
            throw new AssertionError("a late retry was stored again in " + partition + ": " + repeated);
    }

    @Override
    public void checkFinalState(ClusterWorld world) {
        world.remoteStorage().requireNoOrphans();
    }
}

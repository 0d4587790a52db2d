package io.tidemark.replication.shard;

import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.producer.ProducerBudget;
import io.tidemark.replication.repair.ScrubRun;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.throttle.CleanerConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of one shard and their periodic tasks: checks for lagging followers, retention, idle files,
 * compaction, and scrubs. A sweep visits the partitions in slices, so that no turn of the shard's loop takes long. Owned by the shard.
 */
public final class ShardPartitions {
    /** How many partitions are visited in one task. */
    static final int SLICE = 100;

    /** A task of the check of retention also ends after the partitions with this many producer states. */
    static final int SLICE_PRODUCERS = 200_000;

    /** How often retention is checked at least while new producers are refused, so that expired ones make room. */
    static final long FULL_BUDGET_CHECK_MS = 30_000;

    /** A check of retention closes the files of segments that were not used for this many milliseconds. */
    static final long IDLE_SEGMENT_MS = 300_000;

    /** A sweep that is late by more than this many periods shows that this broker was stalled. */
    private static final int STALLED_PERIODS = 2;

    private static final long MAX_LAG_CHECK_MS = 250;

    /** While all replicas have everything, sweeps are less urgent and run only every so many periods. */
    private static final int IDLE_PERIODS = 12;

    private final ReplicaContext context;
    private final long retentionCheckMs;
    private final @Nullable ShardCleaner cleaner;
    private final ShardScrubber scrubber;
    private final Map<TopicIdPartition, Partition> partitions = new HashMap<>();
    private final SegmentMemory segmentMemory = new SegmentMemory();
    private long nextLagSweepMs;
    private long lastRetentionSweepMs;

    /** What the logs of the shard share; null until it has one. */
    private @Nullable LogEnvironment logs;

    /** Whether the current sweep has found a replica that does not have everything. */
    private boolean isAnyBehind;
    private boolean stopped;

    /**
     * Creates the partitions of a node that may compact logs.
     *
     * @param retentionCheckMs how often to check for expired segments and producers
     * @param config the limits that all compactions of the node share; null to compact nothing
     * @param scrubs limits how many bytes per second all scrubs of the node read
     */
    public ShardPartitions(ReplicaContext context, long retentionCheckMs, @Nullable CleanerConfig config,
            BackgroundCopyThrottle scrubs) {
        this.context = context;
        this.retentionCheckMs = retentionCheckMs;
        this.cleaner = config == null ? null : new ShardCleaner(context, this, config);
        this.scrubber = new ShardScrubber(context, this, scrubs);
    }

    public void add(Partition partition) {
        context.shard().requireOwner(this);
        if (partitions.putIfAbsent(partition.id(), partition) != null)
            throw context.faults().handleFault(partition + " appears twice", null);
        logs = partition.log().owner();
    }

    public void remove(TopicIdPartition id) {
        context.shard().requireOwner(this);
        partitions.remove(id);
    }

    public @Nullable Partition get(TopicIdPartition id) {
        return partitions.get(id);
    }

    public Collection<Partition> all() {
        return partitions.values();
    }

    /** Starts the periodic sweeps. */
    public void begin() {
        lastRetentionSweepMs = context.nowMs();
        scheduleLagSweep(lagCheckMs());
        context.shard().schedule(retentionCheckMs, this::sweepRetention);
        if (cleaner != null)
            cleaner.begin();
        scrubber.begin();
    }

    /** Applies a change of the broker's dynamic configuration. */
    public void reconfigured() {
        if (cleaner != null)
            cleaner.reconfigured();
    }

    /** Stops the sweeps. */
    public void stop() {
        stopped = true;
        if (cleaner != null)
            cleaner.stop();
        scrubber.stop();
    }

    /**
     * Reads the closed segments of some partitions now, and repairs the damage that it finds.
     *
     * @param which chooses the partitions
     * @param isThrottled whether the node's limit for scrubs holds
     * @return the scrub, or null if too many wait already
     */
    public @Nullable ScrubRun scrub(Predicate<TopicIdPartition> which, boolean isThrottled) {
        context.shard().requireOwner(this);
        return scrubber.scrub(partitions.values().stream().filter(each -> which.test(each.id())).toList(),
                isThrottled);
    }

    /**
     * Returns a period that is short enough for a follower that may rejoin an ISR but has nothing to fetch, and for
     * removing a follower that does not fetch after 1.5 times {@code replica.lag.time.max.ms} at the latest, as in
     * Kafka, even if there is nothing to fetch.
     */
    private long lagCheckMs() {
        return Math.max(1,
                Math.min(MAX_LAG_CHECK_MS, context.limits().replicaLagTimeMaxMs() / 2 / IDLE_PERIODS));
    }

    private void scheduleLagSweep(long ms) {
        nextLagSweepMs = context.nowMs() + ms;
        context.shard().schedule(ms, this::sweepLag);
    }

    private void sweepLag() {
        if (stopped)
            return;
        boolean wasStalled = context.nowMs() - nextLagSweepMs > STALLED_PERIODS * lagCheckMs();
        isAnyBehind = false;
        sweep(partition -> {
            isAnyBehind |= partition.checkLag(wasStalled);
            segmentMemory.add(partition);
        }, () -> {
            segmentMemory.endSweep(logs == null ? 0 : logs.openSegments());
            scheduleLagSweep(isAnyBehind ? lagCheckMs() : IDLE_PERIODS * lagCheckMs());
        });
        if (context.nowMs() - lastRetentionSweepMs >= FULL_BUDGET_CHECK_MS && isProducerBudgetFull())
            applyRetention();
    }

    private boolean isProducerBudgetFull() {
        ProducerBudget budget = logs == null ? null : logs.producerBudget();
        return budget != null && (budget.isFull() || budget.hasManyKeys());
    }

    /** Returns the heap of the logs' segments, which each check for lagging followers updates. */
    public SegmentMemory segmentMemory() {
        return segmentMemory;
    }

    private void sweepRetention() {
        if (stopped)
            return;
        closeIdleSegments();
        applyRetention();
        context.shard().schedule(retentionCheckMs, this::sweepRetention);
    }

    private void closeIdleSegments() {
        if (!stopped && logs != null && logs.closeIdleSegments(IDLE_SEGMENT_MS, SLICE))
            context.shard().execute(this::closeIdleSegments);
    }

    /** Removes expired segments and producers of all partitions. */
    public void applyRetention() {
        lastRetentionSweepMs = context.nowMs();
        sweep(new ArrayList<>(partitions.values()), 0, each -> {
            int producers = each.log().producerCount();
            each.applyRetention();
            return producers;
        }, () -> {});
    }

    /** Visits all partitions, and then runs {@code then}. */
    void sweep(Consumer<Partition> visitor, Runnable then) {
        sweep(new ArrayList<>(partitions.values()), 0, each -> {
            visitor.accept(each);
            return 0;
        }, then);
    }

    /** @param visitor returns how many producer states it has read */
    private void sweep(List<Partition> all, int from, ToIntFunction<Partition> visitor, Runnable then) {
        int end = Math.min(all.size(), from + SLICE);
        int next = from;
        for (int producers = 0; next < end && producers < SLICE_PRODUCERS; next++) {
            Partition each = all.get(next);
            if (partitions.get(each.id()) == each)
                producers += visitor.applyAsInt(each);
        }
        int to = next;
        if (to < all.size())
            context.shard().execute(() -> sweep(all, to, visitor, then));
        else
            then.run();
    }

    @Override
    public String toString() {
        return "the partitions of " + context.shard();
    }
}

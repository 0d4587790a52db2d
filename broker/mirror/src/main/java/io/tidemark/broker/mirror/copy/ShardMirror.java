package io.tidemark.broker.mirror.copy;

import io.tidemark.broker.mirror.client.SourceAddress;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.mirror.CopyAdjustment;
import io.tidemark.common.mirror.CopyAdjustments;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.partition.LeaderMirroring;
import io.tidemark.replication.partition.Partition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The partitions of one mirror that one shard leads, and their connections to the source. Owned by the shard. */
final class ShardMirror {
    private static final int TICK_MS = 100;

    /** The size of the responses of all its connections together, and the limits for one of them. */
    private static final int BUFFER_BYTES = 12 << 20;
    private static final int MIN_RESPONSE_BYTES = 512 << 10;
    private static final int MAX_RESPONSE_BYTES = 4 << 20;
    private static final int MAX_ADJUSTMENTS_PER_REQUEST = 1_000;
    private static final int ADJUSTMENT_RETRY_MS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(ShardMirror.class);

    private final CopyContext context;
    private final MirrorTraffic traffic;
    private final Map<CopyAssignment, PartitionCopy> copies = new LinkedHashMap<>();
    private final Map<SourceAddress, SourceFetcher> fetchers = new LinkedHashMap<>();
    private MirrorChanged mirror;
    private SourceLocator locator;
    private Set<CopyAssignment> assigned = Set.of();
    private Shard.Timer timer = () -> {};
    /** When the next adjustments may be requested. Written by the thread that gets a response. */
    private volatile long nextAdjustmentMs = Long.MIN_VALUE;

    ShardMirror(CopyContext context, MirrorChanged mirror, MirrorTraffic traffic) {
        this.context = context;
        this.mirror = mirror;
        this.traffic = traffic;
        locator = new SourceLocator(context, mirror, this::located);
    }

    /** Applies the newest metadata. A changed definition ends all connections. */
    void update(MirrorChanged newMirror, Set<CopyAssignment> newAssigned) {
        if (!newMirror.equals(mirror)) {
            close();
            mirror = newMirror;
            locator = new SourceLocator(context, mirror, this::located);
        }
        assigned = newAssigned;
        copies.values().stream().filter(each -> !assigned.contains(each.assignment()))
                .forEach(PartitionCopy::close);
        copies.keySet().retainAll(assigned);
        timer.cancel();
        tick();
    }

    private void tick() {
        timer = context.shard().schedule(TICK_MS, this::tick);
        if (copies.size() < assigned.size())
            assigned.stream().filter(each -> !copies.containsKey(each)).forEach(this::beginIfLeading);
        List<PartitionCopy> leading = leading();
        leading.forEach(PartitionCopy::tick);
        requestAdjustments(leading);
        fetchers.values().removeIf(SourceFetcher::closeIfIdle);
        if (!mirror.getPaused())
            locator.locate(leading);
    }

    private List<PartitionCopy> leading() {
        return copies.values().stream().filter(PartitionCopy::isLeading).toList();
    }

    /** The replica may still be opening or cutting its log. */
    private void beginIfLeading(CopyAssignment assignment) {
        LeaderMirroring leader = context.replicas()
                .find(assignment.id()) instanceof ShardReplicas.PartitionLookup.Hosted(Partition partition)
                        ? partition.mirroring() : null;
        if (leader != null && leader.isLeading() && leader.leaderEpoch() == assignment.leaderEpoch())
            copies.put(assignment, new PartitionCopy(context.clock(), assignment, leader));
    }

    /**
     * Asks the active controller for the eras and bounds that copies wait for, one request at a time. A granted one
     * comes with a new leader epoch, which ends its copy; all others are sent again.
     */
    private void requestAdjustments(List<PartitionCopy> leading) {
        if (context.nowMs() < nextAdjustmentMs)
            return;
        List<CopyAdjustment> wanted = leading.stream().flatMap(copy -> copy.adjustment().stream())
                .limit(MAX_ADJUSTMENTS_PER_REQUEST).toList();
        if (wanted.isEmpty())
            return;
        nextAdjustmentMs = Long.MAX_VALUE;
        String name = mirror.getName();
        MirrorChange change = MirrorChange.newBuilder()
                .setAdjust(CopyAdjustments.newBuilder().addAllPartitions(wanted)).build();
        context.controller().submit(name, change, response -> {
            boolean hasFailed = response.getErrorCode() != Errors.NONE.code();
            if (hasFailed)
                LOG.warn("Failed to adjust partitions of mirror {}; retrying: {}", name,
                        response.getErrorMessage());
            nextAdjustmentMs = context.nowMs() + (hasFailed ? ADJUSTMENT_RETRY_MS : 0);
        });
    }

    private void located(PartitionCopy copy, SourceLeader leader) {
        CopySession session = copy.located(leader);
        if (session != null)
            fetchers.computeIfAbsent(leader.address(),
                    address -> new SourceFetcher(context, mirror, address, traffic, this::responseBytes))
                    .add(session);
    }

    private int responseBytes() {
        return Math.clamp(BUFFER_BYTES / Math.max(1, fetchers.size()), MIN_RESPONSE_BYTES,
                MAX_RESPONSE_BYTES);
    }

    List<CopyProgress> progress() {
        return leading().stream().map(each -> each.progress(mirror.getPaused())).toList();
    }

    void close() {
        timer.cancel();
        locator.close();
        fetchers.values().forEach(SourceFetcher::close);
        fetchers.clear();
        copies.values().forEach(PartitionCopy::reconnect);
    }
}

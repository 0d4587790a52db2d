package io.tidemark.broker.group.api;

import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.committed.LogBounds;
import io.tidemark.broker.group.lag.EndOffsets;
import io.tidemark.broker.group.offset.OffsetEviction;
import io.tidemark.broker.group.state.GroupKeys;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.service.BrokerContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the rounds of {@link OffsetEviction} on this broker's coordinators. They follow each other closely, so that a full
 * budget does not refuse new groups while idle ones could make room. Its timer is on the metadata's shard.
 */
record PeriodicEviction(BrokerContext context, GroupCoordinators groups, EndOffsets ends)
        implements
            OffsetEviction.Coordinators {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicEviction.class);
    /** Before the first round, the coordinators load and the partitions get leaders. The order of a round needs both. */
    private static final long FIRST_PAUSE_MS = 30_000;
    private static final long MIN_PAUSE_MS = 1_000;

    void begin() {
        schedule(FIRST_PAUSE_MS);
    }

    /** Schedules the next round. Safe on any thread. */
    private void schedule(long wantedMs) {
        long pauseMs = Math.min(wantedMs,
                context.config().get(GroupKeys.OFFSETS_RETENTION_CHECK_INTERVAL_MS));
        context.metadataShard().dispatch(() -> context.metadataShard().schedule(pauseMs, () -> run(pauseMs)),
                () -> {});
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The last stage logs any failure.
    private void run(long pausedMs) {
        GroupBudgets budgets = GroupBudgets.of(context.budgets());
        new OffsetEviction(this, budgets, context.io())
                .run(context.images().get().topics(), context.clock().wallMs())
                .whenComplete((evicted, failure) -> {
                    if (failure != null)
                        LOG.warn("Failed to evict the offsets of idle groups; retrying at the next check",
                                failure);
                    // A round that finds nothing to evict has looked at all offsets.
                    schedule(failure != null || (evicted == 0 && budgets.isScarce()) ? 2 * pausedMs
                            : MIN_PAUSE_MS);
                });
    }

    @Override
    public CompletableFuture<List<GroupsState>> states() {
        CompletableFuture<List<GroupsState>> states = new CompletableFuture<>();
        groups.queryAll((_, step) -> step.committed(), (all, _) -> states.complete(all));
        return states;
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, LogBounds>> bounds(Map<TopicIdPartition, Long> offsets) {
        CompletableFuture<Map<TopicIdPartition, LogBounds>> bounds = new CompletableFuture<>();
        ends.findBounds(offsets, bounds::complete);
        return bounds;
    }

    @Override
    public CompletableFuture<Boolean> evict(String groupId) {
        CompletableFuture<Boolean> isEvicted = new CompletableFuture<>();
        groups.<Boolean>submit(groupId, (machine, step, done) -> machine.offsets().evict(groupId, done, step),
                _ -> false, isEvicted::complete);
        return isEvicted;
    }
}

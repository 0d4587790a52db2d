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

/** Runs the rounds of {@link OffsetEviction} on this broker's coordinators. Its timer is on the metadata's shard. */
final class PeriodicEviction implements OffsetEviction.Coordinators {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicEviction.class);

    private final BrokerContext context;
    private final GroupCoordinators groups;
    private final EndOffsets ends;

    PeriodicEviction(BrokerContext context, GroupCoordinators groups, EndOffsets ends) {
        this.context = context;
        this.groups = groups;
        this.ends = ends;
    }

    /** Schedules the next round. Safe on any thread. */
    void schedule() {
        long intervalMs = context.config().get(GroupKeys.OFFSETS_RETENTION_CHECK_INTERVAL_MS);
        context.metadataShard().dispatch(() -> context.metadataShard().schedule(intervalMs, this::run),
                () -> {});
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The last stage logs any failure.
    private void run() {
        new OffsetEviction(this, GroupBudgets.of(context.budgets()), context.io())
                .run(context.images().get().topics(), context.clock().wallMs()).whenComplete((_, failure) -> {
                    if (failure != null)
                        LOG.warn("Failed to evict the offsets of idle groups; retrying at the next check",
                                failure);
                    schedule();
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

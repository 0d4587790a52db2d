package io.tidemark.broker.group.offset;

import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.committed.LogBounds;
import io.tidemark.broker.group.offset.IdleGroups.Loss;
import io.tidemark.broker.group.offset.IdleGroups.Ranked;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.text.Printable;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes room in a broker's budgets by deleting the offsets of {@link IdleGroups}, one group at a time and no more than
 * necessary. All coordinators share the budgets, so one order covers them all. Only one round runs at a time.
 */
public final class OffsetEviction {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetEviction.class);
    private static final int MAX_LOGGED_CHARS = 200;

    /** What a round needs of its broker. The futures complete on any thread. */
    public interface Coordinators {
        /** Returns the states of the coordinators that serve. */
        CompletableFuture<List<GroupsState>> states();

        /** Returns the bounds of those partitions whose leaders answer, given an offset in or near each. */
        CompletableFuture<Map<TopicIdPartition, LogBounds>> bounds(Map<TopicIdPartition, Long> offsets);

        /** Runs {@link Offsets#evict}. */
        CompletableFuture<Boolean> evict(String groupId);
    }

    private final Coordinators coordinators;
    private final GroupBudgets budgets;
    private final Executor pool;

    /** @param pool for the work that grows with the groups */
    public OffsetEviction(Coordinators coordinators, GroupBudgets budgets, Executor pool) {
        this.coordinators = coordinators;
        this.budgets = budgets;
        this.pool = pool;
    }

    /** Runs a round, and returns the number of groups that have lost offsets. Costs nothing while there is room. */
    public CompletableFuture<Integer> run(TopicsImage topics, long nowMs) {
        if (!budgets.isScarce())
            return CompletableFuture.completedFuture(0);
        CompletableFuture<Integer> evicted = new CompletableFuture<>();
        return coordinators.states().thenApplyAsync(states -> new IdleGroups(states, topics, nowMs), pool)
                .thenComposeAsync(
                        idle -> coordinators.bounds(idle.partitions()).thenApplyAsync(idle::ranked, pool),
                        pool)
                .thenCompose(ranked -> {
                    evictNext(ranked.iterator(), 0, evicted);
                    return evicted;
                });
    }

    /** A chain of futures would keep one for each group until the last has completed. */
    @SuppressWarnings("FutureReturnValueIgnored") // The last stage passes any failure on.
    private void evictNext(Iterator<Ranked> groups, int count, CompletableFuture<Integer> result) {
        if (!groups.hasNext() || !budgets.isScarce()) {
            if (count > 0)
                LOG.info("Evicted the offsets of {} idle groups, since memory for groups was scarce", count);
            result.complete(count);
            return;
        }
        Ranked group = groups.next();
        coordinators.evict(group.groupId()).thenAcceptAsync(isEvicted -> {
            if (isEvicted && group.loss() == Loss.UNREAD_RECORDS)
                LOG.warn("Evicted the offsets of idle group {}, which may have unread records; raise"
                        + " memory.budget.offsets.bytes and memory.budget.groups.bytes to keep such groups",
                        Printable.of(group.groupId(), MAX_LOGGED_CHARS));
            evictNext(groups, isEvicted ? count + 1 : count, result);
        }, pool).whenComplete((_, failure) -> {
            if (failure != null)
                result.completeExceptionally(failure);
        });
    }
}

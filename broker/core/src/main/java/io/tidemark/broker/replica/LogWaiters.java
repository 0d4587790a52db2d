package io.tidemark.broker.replica;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The writes that wait for the logs of new leaders, in the order of their arrival. The broker's memory for requests bounds
 * their number. Owned by the shard.
 */
final class LogWaiters {
    static final int CHECK_INTERVAL_MS = 100;

    private record WaitingWrite(long deadlineMs, Runnable next) {}

    private final Shard shard;
    private final Clock clock;
    private final Predicate<TopicIdPartition> isExpected;
    private final Map<TopicIdPartition, List<WaitingWrite>> waiting = new HashMap<>();
    private boolean isCheckScheduled;

    /** @param isExpected whether this broker is to lead a partition whose log is not open yet */
    LogWaiters(Shard shard, Clock clock, Predicate<TopicIdPartition> isExpected) {
        this.shard = shard;
        this.clock = clock;
        this.isExpected = isExpected;
    }

    /** As {@link ShardReplicas#awaitLog}. */
    boolean add(TopicIdPartition partition, long deadlineMs, Runnable write) {
        if (!isExpected.test(partition))
            return false;
        waiting.computeIfAbsent(partition, _ -> new ArrayList<>()).add(new WaitingWrite(deadlineMs, write));
        scheduleCheck();
        return true;
    }

    /** Runs the writes of a partition at once, so that no later one overtakes them. */
    void release(TopicIdPartition partition) {
        List<WaitingWrite> released = waiting.remove(partition);
        if (released != null)
            released.forEach(each -> each.next.run());
    }

    private void scheduleCheck() {
        if (!isCheckScheduled && !waiting.isEmpty()) {
            isCheckScheduled = true;
            shard.schedule(CHECK_INTERVAL_MS, this::check);
        }
    }

    private void check() {
        isCheckScheduled = false;
        long nowMs = clock.monotonicMs();
        List<WaitingWrite> over = new ArrayList<>();
        waiting.forEach((partition, writes) -> {
            boolean isInVain = !isExpected.test(partition);
            writes.removeIf(each -> (isInVain || each.deadlineMs <= nowMs) && over.add(each));
        });
        waiting.values().removeIf(List::isEmpty);
        scheduleCheck();
        over.forEach(each -> each.next.run());
    }
}

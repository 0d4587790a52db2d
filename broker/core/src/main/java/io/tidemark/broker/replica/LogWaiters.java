package io.tidemark.broker.replica;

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
    /** Less than the 30 s after which clients give a request up, and may send it again. */
    static final int MAX_WAIT_MS = 20_000;
    static final int CHECK_INTERVAL_MS = 100;

    private final Shard shard;
    private final Predicate<TopicIdPartition> isExpected;
    private final Map<TopicIdPartition, WaitingWrites> waiting = new HashMap<>();

    /** @param isExpected whether this broker is to lead a partition whose log is not open yet */
    LogWaiters(Shard shard, Predicate<TopicIdPartition> isExpected) {
        this.shard = shard;
        this.isExpected = isExpected;
    }

    /** As {@link ShardReplicas#awaitLog}. */
    boolean add(TopicIdPartition partition, Runnable write) {
        if (!isExpected.test(partition))
            return false;
        waiting.computeIfAbsent(partition, WaitingWrites::new).writes.add(write);
        return true;
    }

    /** Runs the writes of a partition at once, so that no later one overtakes them. */
    void release(TopicIdPartition partition) {
        WaitingWrites released = waiting.remove(partition);
        if (released == null)
            return;
        released.timer.cancel();
        released.writes.forEach(Runnable::run);
    }

    private final class WaitingWrites {
        private final TopicIdPartition partition;
        private final List<Runnable> writes = new ArrayList<>();
        private Shard.Timer timer;
        private int waitedMs;

        WaitingWrites(TopicIdPartition partition) {
            this.partition = partition;
            timer = shard.schedule(CHECK_INTERVAL_MS, this::check);
        }

        private void check() {
            waitedMs += CHECK_INTERVAL_MS;
            if (waitedMs < MAX_WAIT_MS && isExpected.test(partition))
                timer = shard.schedule(CHECK_INTERVAL_MS, this::check);
            else
                release(partition);
        }
    }
}

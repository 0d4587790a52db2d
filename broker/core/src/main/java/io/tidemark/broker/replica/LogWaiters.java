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
    /** A write without acks is lost when it stops waiting, so it waits for as long as a stalled leader keeps its topic. */
    static final int MAX_WAIT_WITHOUT_ACKS_MS = 300_000;
    static final int CHECK_INTERVAL_MS = 100;

    private record Key(TopicIdPartition partition, boolean hasAcks) {
        int maxWaitMs() {
            return hasAcks ? MAX_WAIT_MS : MAX_WAIT_WITHOUT_ACKS_MS;
        }
    }

    private final Shard shard;
    private final Predicate<TopicIdPartition> isExpected;
    private final Map<Key, WaitingWrites> waiting = new HashMap<>();

    /** @param isExpected whether this broker is to lead a partition whose log is not open yet */
    LogWaiters(Shard shard, Predicate<TopicIdPartition> isExpected) {
        this.shard = shard;
        this.isExpected = isExpected;
    }

    /** As {@link ShardReplicas#awaitLog}. */
    boolean add(TopicIdPartition partition, boolean hasAcks, Runnable write) {
        if (!isExpected.test(partition))
            return false;
        waiting.computeIfAbsent(new Key(partition, hasAcks), WaitingWrites::new).writes.add(write);
        return true;
    }

    /** Runs the writes of a partition at once, so that no later one overtakes them. */
    void release(TopicIdPartition partition) {
        release(new Key(partition, true));
        release(new Key(partition, false));
    }

    private void release(Key key) {
        WaitingWrites released = waiting.remove(key);
        if (released == null)
            return;
        released.timer.cancel();
        released.writes.forEach(Runnable::run);
    }

    private final class WaitingWrites {
        private final Key key;
        private final List<Runnable> writes = new ArrayList<>();
        private Shard.Timer timer;
        private int waitedMs;

        WaitingWrites(Key key) {
            this.key = key;
            timer = shard.schedule(CHECK_INTERVAL_MS, this::check);
        }

        private void check() {
            waitedMs += CHECK_INTERVAL_MS;
            if (waitedMs < key.maxWaitMs() && isExpected.test(key.partition()))
                timer = shard.schedule(CHECK_INTERVAL_MS, this::check);
            else
                release(key);
        }
    }
}

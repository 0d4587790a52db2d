package io.tidemark.broker.status;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.port.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Records when brokers became unavailable, partitions lost their leaders, and replicas left the ISR: the metadata has no
 * times. The time of a problem is that at which this node learned of it, and is unknown if the problem is older than
 * the node's registration. Owned by the shard that applies the metadata.
 */
final class ProblemTimes {
    /**
     * The maximum number of partitions' problems with a recorded time. The failure of a broker can cause a million at
     * once; the times of further ones are unknown. With this limit, a delta of a million partitions takes 40 ms, and a
     * single entry of the metadata log holds a tenth of them at most.
     */
    static final int MAX_RECORDED = 50_000;

    private static final int NO_LEADER = PartitionImage.NO_LEADER;

    /** @param brokerId the replica that is out of sync, or {@link #NO_LEADER} if the partition has no leader */
    private record Problem(Uuid topicId, int partition, int brokerId) {}

    private final Clock clock;
    private final Map<Integer, Long> unavailableBrokers = new HashMap<>();
    private final Map<Problem, Long> problems = new HashMap<>();

    ProblemTimes(Clock clock) {
        this.clock = clock;
    }

    /**
     * Applies a change of the metadata.
     *
     * @param isNews whether the change has just happened; otherwise the node is still reading what happened before it
     *     registered, and new problems get no time
     */
    void onDelta(ClusterDelta delta, boolean isNews) {
        Long now = isNews ? clock.monotonicNanos() : null;
        for (int id : delta.brokers()) {
            if (!isUnavailable(delta.after().brokers().broker(id)))
                unavailableBrokers.remove(id);
            else if (now != null && !isUnavailable(delta.before().brokers().broker(id)))
                unavailableBrokers.put(id, now);
        }
        boolean isAnyDeleted = false;
        for (TopicDelta topic : delta.topics().values()) {
            isAnyDeleted |= topic.isDeleted();
            topic.changedPartitions().forEach(partition -> compare(topic, partition, now));
        }
        if (isAnyDeleted)
            problems.keySet().removeIf(each -> delta.after().topics().topic(each.topicId()) == null);
    }

    /** Returns whether clients cannot use a registered broker. */
    static boolean isUnavailable(@Nullable BrokerImage broker) {
        return broker != null && !broker.canLead();
    }

    private void compare(TopicDelta topic, int partition, @Nullable Long now) {
        PartitionImage was = topic.before(partition);
        PartitionImage is = topic.after(partition);
        if (is == null || (PartitionTrouble.BY_METADATA.isWell(is)
                && (was == null || PartitionTrouble.BY_METADATA.isWell(was))))
            return;
        boolean wasLeaderless = was != null && !was.hasLeader();
        if (wasLeaderless == is.hasLeader())
            update(new Problem(topic.id(), partition, NO_LEADER), !is.hasLeader(), now);
        for (int i = 0; i < is.replicas().size(); i++)
            compare(topic.id(), partition, is.replicas().get(i), was, is, now);
        for (int i = 0; was != null && i < was.replicas().size(); i++) {
            if (!is.replicas().contains(was.replicas().get(i)))
                compare(topic.id(), partition, was.replicas().get(i), was, is, now);
        }
    }

    private void compare(Uuid topicId, int partition, int replica, @Nullable PartitionImage was,
            PartitionImage is, @Nullable Long now) {
        boolean wasOut = was != null && PartitionTrouble.BY_METADATA.isOutOfSync(was, replica);
        boolean isOut = PartitionTrouble.BY_METADATA.isOutOfSync(is, replica);
        if (wasOut != isOut)
            update(new Problem(topicId, partition, replica), isOut, now);
    }

    private void update(Problem problem, boolean hasBegun, @Nullable Long now) {
        if (!hasBegun)
            problems.remove(problem);
        else if (now != null && problems.size() < MAX_RECORDED)
            problems.put(problem, now);
    }

    /** Returns for how many milliseconds a broker has been unavailable; empty if that is unknown. */
    OptionalLong brokerUnavailableMs(int brokerId) {
        return since(unavailableBrokers.get(brokerId));
    }

    /** Returns for how many milliseconds a partition has had no leader; empty if that is unknown. */
    OptionalLong leaderlessMs(Uuid topicId, int partition) {
        return since(problems.get(new Problem(topicId, partition, NO_LEADER)));
    }

    /** Returns for how many milliseconds a replica has been out of the ISR; empty if that is unknown. */
    OptionalLong outOfSyncMs(Uuid topicId, int partition, int brokerId) {
        return since(problems.get(new Problem(topicId, partition, brokerId)));
    }

    private OptionalLong since(@Nullable Long nanos) {
        return nanos == null ? OptionalLong.empty()
                : OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - nanos));
    }
}

package io.tidemark.broker.replica;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.call.EpochEnd;
import io.tidemark.controller.call.LogEnd;
import io.tidemark.controller.call.LogEndReport;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * Tells the active controller where this broker's logs end, for the partitions without an ISR of which it is no eligible
 * leader replica, so that it can elect the longest one. After a power failure it reports its eligible replicas too,
 * since its disk may be an older snapshot. Owned by the shard that applies the metadata.
 */
public final class LogEndReporter {
    /** The maximal number of partitions in a heartbeat; the next one continues with the others. */
    static final int MAX_PARTITIONS = 2_000;

    /** The maximal number of leader epochs of a log in a report. */
    static final int MAX_EPOCHS = 8;

    /** A replica whose end is wanted; {@code end} is null until its shard has read it. */
    private record Wanted(int leaderEpoch, @Nullable LogEnd end) {}

    private final int brokerId;
    private final Shard shard;
    private final ReplicaHost host;
    private final SequencedMap<TopicIdPartition, Wanted> wanted = new LinkedHashMap<>();

    /** The replicas that are eligible leaders, while {@link #mayBeOutdated}. */
    private final Set<TopicIdPartition> eligible = new HashSet<>();

    /** Ends when no replica is eligible any more: one becomes so again only by being in sync in this process. */
    private boolean mayBeOutdated;

    public LogEndReporter(int brokerId, Shard shard, ReplicaHost host) {
        this.brokerId = brokerId;
        this.shard = shard;
        this.host = host;
        mayBeOutdated = host.mayHaveLostPower();
    }

    /** Applies a metadata delta, after the host has. */
    public void onDelta(ClusterDelta delta) {
        for (TopicDelta topic : delta.topics().values()) {
            if (topic.isDeleted()) {
                wanted.keySet().removeIf(each -> each.topicId().equals(topic.id()));
                eligible.removeIf(each -> each.topicId().equals(topic.id()));
            }
            topic.changedPartitions().forEach(number -> onPartition(topic, number));
        }
    }

    private void onPartition(TopicDelta topic, int number) {
        PartitionImage now = topic.after(number);
        boolean isEligible = now != null && now.eligibleLeaderReplicas().contains(brokerId);
        if (isEligible && mayBeOutdated)
            eligible.add(new TopicIdPartition(topic.id(), number, topic.name()));
        else if (!eligible.isEmpty())
            eligible.remove(new TopicIdPartition(topic.id(), number, topic.name()));
        if (now != null && now.isr().isEmpty() && now.replicas().contains(brokerId)
                && (!isEligible || (mayBeOutdated && now.replicas().size() > 1))) {
            TopicIdPartition partition = new TopicIdPartition(topic.id(), number, topic.name());
            wanted.put(partition, new Wanted(now.leaderEpoch(), null));
            read(partition, now.leaderEpoch());
        } else if (!wanted.isEmpty()) {
            wanted.remove(new TopicIdPartition(topic.id(), number, topic.name()));
        }
    }

    /** Returns the report for the next heartbeat, and asks again for the logs that were not open yet. */
    public LogEndReport report() {
        if (eligible.isEmpty() && host.isImageCurrent())
            mayBeOutdated = false;
        LogEndReport.Builder report = LogEndReport.newBuilder().setMayBeOutdated(mayBeOutdated);
        for (int left = Math.min(wanted.size(), MAX_PARTITIONS); left > 0; left--) {
            Map.Entry<TopicIdPartition, Wanted> next = wanted.firstEntry();
            wanted.putLast(next.getKey(), next.getValue());
            LogEnd end = next.getValue().end();
            if (end == null)
                read(next.getKey(), next.getValue().leaderEpoch());
            else
                report.addEnds(end);
        }
        return report.build();
    }

    private void read(TopicIdPartition partition, int leaderEpoch) {
        ShardReplicas on = host.of(partition.topicPartition());
        on.shard().execute(() -> {
            if (on.find(partition) instanceof ShardReplicas.PartitionLookup.Hosted(Partition here)
                    && isAtRest(here, leaderEpoch)) {
                Wanted found = new Wanted(leaderEpoch, endOf(partition, leaderEpoch, here.log()));
                shard.execute(() -> wanted.replace(partition, new Wanted(leaderEpoch, null), found));
            }
        });
    }

    /**
     * Returns whether the replica has taken that epoch, so that it neither appends nor truncates, and has flushed its
     * log. If it were elected for records that are not on its disk, it would stay eligible after losing them.
     */
    private static boolean isAtRest(Partition replica, int leaderEpoch) {
        PartitionRegistration known = replica.registration();
        return known != null && !known.hasLeader() && known.leaderEpoch() == leaderEpoch
                && !replica.isLogHeld() && !replica.log().isOffline()
                && replica.log().safeOffset() == replica.log().logEndOffset();
    }

    private static LogEnd endOf(TopicIdPartition partition, int leaderEpoch, PartitionLog log) {
        LogEnd.Builder end = LogEnd.newBuilder()
                .setTopicIdHigh(partition.topicId().getMostSignificantBits())
                .setTopicIdLow(partition.topicId().getLeastSignificantBits())
                .setPartition(partition.partition()).setLeaderEpoch(leaderEpoch)
                .setStartOffset(log.logStartOffset())
                .setEndOffset(log.logEndOffset()).setHighWatermark(log.highWatermark());
        LeaderEpochs epochs = log.copyOfEpochs();
        long next = end.getEndOffset();
        for (int i = epochs.size() - 1; i >= 0 && end.getEpochsCount() < MAX_EPOCHS; i--) {
            if (epochs.entry(i).offset() >= next)
                continue;
            end.addEpochs(
                    EpochEnd.newBuilder().setLeaderEpoch(epochs.entry(i).leaderEpoch()).setEndOffset(next));
            next = epochs.entry(i).offset();
        }
        return end.build();
    }
}

package io.tidemark.broker.sim.failover;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.port.Clock;
import io.tidemark.controller.sim.CommittedLog;
import io.tidemark.replication.partition.Partition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Follows the committed metadata, and checks each acknowledgement against the elections in it. */
final class LeaderHistory implements CommittedLog.Observer {
    private record Term(Uuid topicId, int leader, int leaderEpoch) {}

    private final Clock clock;
    /** When a successor was elected, for each leader that was not stalled. */
    private final Map<Term, Long> replacedMs = new HashMap<>();
    private final Map<Integer, Long> stalledUntilMs = new HashMap<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private long toleratedMs = -1;
    private int moves;
    private int answeredBeforeCommit;
    private int answeredAtCommit;

    LeaderHistory(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void committed(long index, @Nullable MetadataBatch batch) {
        ClusterDelta delta = batch == null ? image.replay(List.of(), index + 1)
                : image.replay(batch, index + 1).delta();
        image = delta.after();
        for (TopicDelta topic : delta.topics().values()) {
            PartitionImage before = topic.before(0);
            PartitionImage after = topic.after(0);
            if (before != null && after != null && before.leader() != after.leader())
                onMoved(topic.id(), before, after);
        }
    }

    private void onMoved(Uuid topicId, PartitionImage before, PartitionImage after) {
        moves++;
        if (after.hasLeader() && clock.monotonicMs() > stalledUntilMs.getOrDefault(before.leader(), -1L))
            replacedMs.put(new Term(topicId, before.leader(), before.leaderEpoch()), clock.monotonicMs());
    }

    ClusterImage image() {
        return image;
    }

    PartitionImage of(TopicIdPartition partition) {
        return Objects.requireNonNull(image.topics().partition(partition.topicId(), partition.partition()));
    }

    /** Returns how often any partition has changed its leader. */
    int moves() {
        return moves;
    }

    /** The lease does not cover a leader that is replaced while its heartbeats arrive. */
    void expectStall(int brokerId, long forMs) {
        stalledUntilMs.put(brokerId, clock.monotonicMs() + forMs);
    }

    /** Allows a replaced leader to acknowledge for some time, since its followers may have confirmed it just before. */
    void tolerateMs(long ms) {
        toleratedMs = ms;
    }

    /** Checks a write with acks=1 that a broker has acknowledged. Called on the partition's shard. */
    void onAcknowledged(int brokerId, TopicIdPartition id, Partition partition, long offset) {
        if (offset < partition.log().highWatermark()) {
            answeredAtCommit++;
            return;
        }
        answeredBeforeCommit++;
        int epoch = Objects.requireNonNull(partition.registration()).leaderEpoch();
        replacedMs.forEach((term, atMs) -> {
            if (term.topicId.equals(id.topicId()) && term.leader == brokerId
                    && term.leaderEpoch >= epoch && clock.monotonicMs() - atMs > toleratedMs)
                throw new AssertionError(
                        "broker %d acknowledges offset %d of %s by itself, %d ms after it was replaced"
                                .formatted(brokerId, offset, id.topic(),
                                        clock.monotonicMs() - atMs));
        });
    }

    /** Returns how many writes with acks=1 were answered by a leader alone. */
    int answeredBeforeCommit() {
        return answeredBeforeCommit;
    }

    /** Returns how many writes with acks=1 have waited for the followers. */
    int answeredAtCommit() {
        return answeredAtCommit;
    }
}

package io.tidemark.replication.partition;

import io.tidemark.replication.isr.IsrTracker;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceResult;
import java.util.ArrayDeque;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * The responses to requests with acks=1 that a leader delays because another replica may be leading already, or soon, and then
 * these records will be truncated. That is so while it is {@linkplain IsrTracker#isRecentlyCutOff cut off}, unless the
 * controllers know of such writers and wait for it; until they know of them, since it may not have noticed a cut yet; and for
 * a moment after a cut or a pause. A request fails only if the leader epoch ends first, so a leader that stays causes neither
 * errors nor duplicates. Bounded by {@link ReplicationLimits#maxWaitingProduces}. Owned by the shard; ends with the leader
 * epoch.
 */
final class DelayedAcks {
    /**
     * The time for the metadata to arrive after a cut or a pause. The response to a heartbeat may come earlier and
     * proves nothing: a broker can lose leaders without being fenced, and its node's controller may be outdated too.
     */
    static final int CATCH_UP_MS = 2_000;

    /** How long the controllers may take to record a writer. A leader that is cut off notices that sooner. */
    static final int MAX_REPORT_MS = 5_000;

    private final ReplicaContext context;
    private final TopicIdPartition partition;
    private final IsrTracker isr;
    private final ArrayDeque<PendingProduce> delayed = new ArrayDeque<>(0);
    private long caughtUpByMs = Long.MIN_VALUE;
    private long recordedByMs = Long.MIN_VALUE;

    DelayedAcks(ReplicaContext context, TopicIdPartition partition, IsrTracker isr) {
        this.context = context;
        this.partition = partition;
        this.isr = isr;
    }

    /** Called when a writer has been {@linkplain ClusterMetadata#reportAsyncWrite reported}. */
    void onReported(long nowMs) {
        if (context.cluster().awaitsAsyncTopic(partition))
            recordedByMs = nowMs + MAX_REPORT_MS;
    }

    /** Responds to a written request with acks 0 or 1, now or later. */
    void acknowledge(PendingProduce produce) {
        if (produce.request().acks() == 1 && produce.request().origin() == AppendOrigin.CLIENT
                && mayBeReplaced(produce.sinceMs()) && delayed.size() < context.limits().maxWaitingProduces())
            delayed.add(produce);
        else
            produce.succeed();
    }

    private boolean mayBeReplaced(long nowMs) {
        ClusterMetadata cluster = context.cluster();
        if (isr.isRecentlyCutOff() && !cluster.survivesShortOutage(partition)) {
            caughtUpByMs = nowMs + CATCH_UP_MS;
            return true;
        }
        boolean isCatchingUp = cluster.wasPaused(CATCH_UP_MS, nowMs)
                || (nowMs < caughtUpByMs && !cluster.mayLackElections());
        boolean isUnprotected = nowMs < recordedByMs && cluster.awaitsAsyncTopic(partition);
        return (isCatchingUp || isUnprotected) && isr.registration().isr().size() > 1;
    }

    /** Acknowledges the requests that are committed or whose timeouts are over, and all if the doubt has ended. */
    void release(long highWatermark) {
        if (delayed.isEmpty())
            return;
        long nowMs = context.nowMs();
        boolean isInDoubt = mayBeReplaced(nowMs);
        while (!delayed.isEmpty() && (!isInDoubt || delayed.getFirst().requiredOffset() <= highWatermark
                || delayed.getFirst().deadlineMs() <= nowMs))
            delayed.removeFirst().succeed();
    }

    /** Makes the clients send their records to the next leader. */
    void end() {
        while (!delayed.isEmpty())
            delayed.removeFirst().fail(ProduceResult.failed(Errors.NOT_LEADER_OR_FOLLOWER));
    }
}

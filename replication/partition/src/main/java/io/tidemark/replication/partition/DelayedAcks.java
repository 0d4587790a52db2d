package io.tidemark.replication.partition;

import io.tidemark.replication.isr.IsrTracker;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceResult;
import java.util.ArrayDeque;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * The responses to requests with acks=1 that a leader delays while it is {@linkplain IsrTracker#isRecentlyCutOff cut
 * off}, unless the controllers know of such writers and wait for it. Another replica may be leading already, and then
 * these records will be truncated. A request fails only if the leader epoch ends first, so a leader that stays
 * causes neither errors nor duplicates. Bounded by {@link ReplicationLimits#maxWaitingProduces}. Owned by the shard;
 * ends with the leader epoch.
 */
final class DelayedAcks {
    private final ReplicaContext context;
    private final TopicIdPartition partition;
    private final IsrTracker isr;
    private final ArrayDeque<PendingProduce> delayed = new ArrayDeque<>(0);

    DelayedAcks(ReplicaContext context, TopicIdPartition partition, IsrTracker isr) {
        this.context = context;
        this.partition = partition;
        this.isr = isr;
    }

    /** Responds to a written request with acks 0 or 1, now or later. */
    void acknowledge(PendingProduce produce) {
        if (produce.request().acks() == 1 && produce.request().origin() == AppendOrigin.CLIENT
                && isr.isRecentlyCutOff() && !context.cluster().survivesShortOutage(partition)
                && delayed.size() < context.limits().maxWaitingProduces())
            delayed.add(produce);
        else
            produce.succeed();
    }

    /** Acknowledges the requests that are committed or whose timeouts are over, and all if the leader is no longer cut off. */
    void release(long highWatermark) {
        while (!delayed.isEmpty() && (isDue(delayed.getFirst(), highWatermark) || !isr.isRecentlyCutOff()))
            delayed.removeFirst().succeed();
    }

    private boolean isDue(PendingProduce produce, long highWatermark) {
        return produce.requiredOffset() <= highWatermark || produce.deadlineMs() <= context.nowMs();
    }

    /** Makes the clients send their records to the next leader. */
    void end() {
        while (!delayed.isEmpty())
            delayed.removeFirst().fail(ProduceResult.failed(Errors.NOT_LEADER_OR_FOLLOWER));
    }
}

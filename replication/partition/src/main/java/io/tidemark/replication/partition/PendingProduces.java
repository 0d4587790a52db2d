package io.tidemark.replication.partition;

import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.request.ProduceResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;

/**
 * The produce requests of one partition that wait for the high watermark. Requests whose batch was appended are kept
 * in offset order; the few with a duplicate batch are kept separately. Each request is answered exactly once. Bounded
 * by {@link ReplicationLimits#maxWaitingProduces}. Owned by the shard.
 */
final class PendingProduces {
    static final long NEVER = Long.MAX_VALUE;

    private final ArrayDeque<PendingProduce> appended = new ArrayDeque<>(0);
    private final List<PendingProduce> repeated = new ArrayList<>(0);

    int size() {
        return appended.size() + repeated.size();
    }

    boolean isEmpty() {
        return appended.isEmpty() && repeated.isEmpty();
    }

    void add(PendingProduce produce) {
        if (!appended.isEmpty() && produce.requiredOffset() < appended.getLast().requiredOffset())
            repeated.add(produce);
        else
            appended.addLast(produce);
    }

    /** Completes the requests whose records are below the high watermark. */
    void complete(long highWatermark) {
        for (PendingProduce next = appended.peekFirst(); next != null
                && next.requiredOffset() <= highWatermark; next = appended.peekFirst()) {
            appended.removeFirst();
            next.succeed();
        }
        if (repeated.isEmpty())
            return;
        List<PendingProduce> done = new ArrayList<>();
        repeated.removeIf(each -> each.requiredOffset() <= highWatermark && done.add(each));
        done.forEach(PendingProduce::succeed);
    }

    /** Fails all requests with the same result. */
    void failAll(ProduceResult produceResult) {
        List<PendingProduce> all = new ArrayList<>(size());
        all.addAll(appended);
        all.addAll(repeated);
        appended.clear();
        repeated.clear();
        for (PendingProduce each : all) each.fail(produceResult);
    }

    /** Fails the requests whose timeout has expired. */
    void expire(long nowMs) {
        failIf(each -> each.deadlineMs() <= nowMs, Errors.REQUEST_TIMED_OUT);
    }

    void failIf(Predicate<PendingProduce> condition, Errors error) {
        for (PendingProduce each : removeIf(condition)) each.fail(ProduceResult.failed(error));
    }

    /** Completes the requests with acks=1 whose records are below an offset. */
    void completeLocal(long offset) {
        removeIf(each -> !each.requiresCommit() && each.requiredOffset() <= offset)
                .forEach(PendingProduce::succeed);
    }

    private List<PendingProduce> removeIf(Predicate<PendingProduce> condition) {
        List<PendingProduce> removed = new ArrayList<>(0);
        Predicate<PendingProduce> collect = each -> condition.test(each) && removed.add(each);
        appended.removeIf(collect);
        repeated.removeIf(collect);
        return removed;
    }

    /** Returns the earliest deadline, or {@link #NEVER} if there are no requests. */
    long earliestDeadlineMs() {
        long earliest = NEVER;
        for (PendingProduce each : appended) earliest = Math.min(earliest, each.deadlineMs());
        for (PendingProduce each : repeated) earliest = Math.min(earliest, each.deadlineMs());
        return earliest;
    }

    /**
     * Returns when the oldest request with its own appended batch started to wait, or {@link #NEVER} if there is
     * none.
     */
    long oldestSinceMs() {
        return appended.isEmpty() ? NEVER : appended.getFirst().sinceMs();
    }

    /** Returns the offset that this request waits for. */
    long oldestRequiredOffset() {
        return appended.isEmpty() ? 0 : appended.getFirst().requiredOffset();
    }
}

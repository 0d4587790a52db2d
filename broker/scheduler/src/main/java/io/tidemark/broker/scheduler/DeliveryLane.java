package io.tidemark.broker.scheduler;

import io.tidemark.broker.scheduler.DeliveryRound.RoundCompleted;
import io.tidemark.broker.scheduler.DeliveryRound.RoundConflicted;
import io.tidemark.broker.scheduler.DeliveryRound.RoundEnd;
import io.tidemark.broker.scheduler.DeliveryRound.RoundFailed;
import io.tidemark.broker.scheduler.HeldTargets.HeldTarget;
import io.tidemark.broker.scheduler.SchedulerContext.LaneResources;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.record.RecordBatch;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link DeliveryRound} after the other. A partition has two lanes: one for the first attempts, and one for
 * {@link HeldTargets}. Owned by the shard.
 */
final class DeliveryLane {
    /** The least time between the starts of two rounds. What is due meanwhile shares a transaction. */
    private static final int ROUND_INTERVAL_MS = 20;
    private static final int FAILURE_BACKOFF_MS = 100;
    private static final int MAX_SCHEDULES = 4_096;
    private static final int MAX_SKIPPED_KEYS = 2 * MAX_SCHEDULES;

    private final SchedulerParts parts;
    private final boolean isRetry;
    private final LaneResources resources;
    private final LaneProducer producer;
    private final Runnable onIdle;
    /** The keys that have aborted a round since the last commit. They wait for the next, so that the others get through. */
    private final Set<ScheduleId> contended = new HashSet<>();
    /** How many schedules a round takes. It halves after an abort, which makes the next one less likely. */
    private int limit = MAX_SCHEDULES / 4;
    private @Nullable DeliveryRound round;
    private boolean isClosed;
    private long notBeforeMs = Long.MIN_VALUE;
    private long delivered;
    private long aborted;
    private @Nullable String problem;

    /** @param onIdle called when another round may be possible */
    DeliveryLane(SchedulerParts parts, boolean isRetry, Runnable onIdle) {
        this.parts = parts;
        this.isRetry = isRetry;
        this.onIdle = onIdle;
        resources = isRetry ? parts.context().retries() : parts.context().first();
        producer = new LaneProducer(parts.shard(), parts.context(), resources.peers(),
                parts.id().topicId() + "-" + parts.id().partition()
                        + (isRetry ? "-retry" : ""),
                onIdle);
    }

    /** Aborts what the same lane of an earlier leader has left open. */
    void open() {
        producer.ensureOpen();
    }

    /** Returns in how many milliseconds there is work for a round; 0 if there is now. */
    long idleMs() {
        if (round != null)
            return Long.MAX_VALUE;
        Clock clock = parts.context().clock();
        long nowMs = clock.monotonicMs();
        long workMs = isRetry ? parts.held().nextRoundMs() : parts.index().waiting().firstDueMs();
        if (workMs == Long.MAX_VALUE)
            return Long.MAX_VALUE;
        return Math.max(Math.max(notBeforeMs, nowMs) - nowMs, workMs - (isRetry ? nowMs : clock.agreedMs()));
    }

    /** Begins a round if it can. Called when {@link #idleMs} is 0, and leaves it positive. */
    void beginRound() {
        Clock clock = parts.context().clock();
        long nowMs = clock.monotonicMs();
        notBeforeMs = nowMs + ROUND_INTERVAL_MS;
        if (!producer.ensureOpen() || !resources.tryBeginRound())
            return;
        HeldTarget target = isRetry ? parts.held().next(nowMs) : null;
        ScheduleQueue queue = target == null ? parts.index().waiting() : target.beginRound(nowMs);
        List<PendingSchedule> schedules = parts.index().take(queue, clock.agreedMs(), limit, contended);
        round = new DeliveryRound(parts, producer, schedules, isRetry, outcome -> {
            if (isClosed) {
                release(outcome instanceof RoundCompleted);
                return;
            }
            schedules.stream().filter(parts.index()::isTaken).forEach(queue::add);
            if (target != null && outcome instanceof RoundCompleted completed && completed.delivered() > 0)
                target.succeeded(clock.monotonicMs());
            if (outcome instanceof RoundCompleted completed
                    && (schedules.size() == MAX_SCHEDULES || completed.handled() < schedules.size()))
                notBeforeMs = Math.max(notBeforeMs, resources.pace()
                        .nextRoundMs(parts.shard(), nowMs, clock.monotonicMs()));
            ended(outcome, schedules.size());
        });
        round.begin();
    }

    private void ended(RoundEnd outcome, int taken) {
        round = null;
        resources.endRound();
        switch (outcome) {
            case RoundCompleted(int count, int handled) -> {
                delivered += count;
                problem = null;
                contended.clear();
                limit = handled < taken ? Math.max(Math.max(1, handled), taken / 2)
                        : Math.min(MAX_SCHEDULES, limit + limit / 4 + 1);
            }
            case RoundConflicted(Set<ScheduleId> keys) -> {
                if (contended.size() >= MAX_SKIPPED_KEYS)
                    contended.clear();
                contended.addAll(keys);
                abort(taken);
            }
            case RoundFailed(String why) -> {
                problem = why;
                notBeforeMs = parts.context().clock().monotonicMs() + FAILURE_BACKOFF_MS;
                abort(taken);
            }
        }
        parts.shard().execute(onIdle);
    }

    private void abort(int taken) {
        aborted++;
        limit = Math.max(1, Math.max(taken, limit / 2) / 2);
        producer.reopen();
    }

    boolean hasWritten(@Nullable String transactionalId, RecordBatch batch) {
        return producer.hasWritten(transactionalId, batch);
    }

    long delivered() {
        return delivered;
    }

    long aborted() {
        return aborted;
    }

    /** Returns why the last attempt has failed, unless a target was the cause. */
    @Nullable
    String problem() {
        return producer.problem() != null ? producer.problem() : problem;
    }

    /** A round that has reached its targets goes on, since an abort would repeat what their consumers may have seen. */
    void close() {
        isClosed = true;
        if (round == null)
            producer.close(false);
        else if (!round.isDelivering())
            release(false);
    }

    /** Ends the round of a closed lane, unless that has happened. */
    private void release(boolean isCompleted) {
        if (round == null)
            return;
        round = null;
        producer.close(!isCompleted);
        resources.endRound();
    }
}

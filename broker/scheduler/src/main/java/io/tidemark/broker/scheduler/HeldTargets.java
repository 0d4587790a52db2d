package io.tidemark.broker.scheduler;

import io.tidemark.common.port.Clock;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The due schedules whose targets have not accepted them. They are tried again apart from the others, and one target at a
 * time, so that they delay nothing else. Each target has at least one schedule, so the budget bounds their number. Owned by
 * the shard.
 */
final class HeldTargets {
    private static final Logger LOG = LoggerFactory.getLogger(HeldTargets.class);
    private static final int MIN_BACKOFF_MS = 100;
    private static final int MAX_BACKOFF_MS = 5_000;
    /** The pause before records are tried again that were refused for their contents. */
    static final int REFUSED_BACKOFF_MS = 30_000;

    /**
     * @param partition negative if the topic or the writer is the obstacle
     * @param writer null unless it is the obstacle, so that the schedules of other writers do not wait behind its own
     */
    record DeliveryTarget(String topic, int partition, @Nullable WriterIdentity writer) {
        /** Stands for the targets of records that cannot be read or are no schedules. */
        static final DeliveryTarget UNKNOWN = new DeliveryTarget("", -1);

        DeliveryTarget(String topic, int partition) {
            this(topic, partition, null);
        }
    }

    /** The schedules of one target. */
    static final class HeldTarget {
        private final DeliveryTarget target;
        /** Those that are not known to be at fault. They go first. */
        private final ScheduleQueue waiting = new ScheduleQueue();
        /** Those that were refused for their contents, before and since {@link #refusedRetryMs} was set. */
        private ScheduleQueue retried = new ScheduleQueue();
        private ScheduleQueue refused = new ScheduleQueue();
        private long refusedRetryMs;
        private long retryMs;
        private int backoffMs = MIN_BACKOFF_MS;
        /** Why the target accepts nothing; null once it has accepted a round. */
        private @Nullable String outage;
        private String refusal = "";

        private HeldTarget(DeliveryTarget target) {
            this.target = target;
        }

        DeliveryTarget target() {
            return target;
        }

        Stream<ScheduleQueue> queues() {
            return Stream.of(waiting, retried, refused);
        }

        int size() {
            return waiting.size() + retried.size() + refused.size();
        }

        long firstDueMs() {
            return queues().mapToLong(ScheduleQueue::firstDueMs).min().orElseThrow();
        }

        /** Returns null if the target has recovered, and only its backlog is left. */
        @Nullable
        String reason() {
            return outage != null || (retried.isEmpty() && refused.isEmpty()) ? outage : refusal;
        }

        private long readyMs() {
            return waiting.isEmpty() && retried.isEmpty() ? Math.max(retryMs, refusedRetryMs) : retryMs;
        }

        /** Returns the queue for a round. Until that {@link #succeeded}, it counts as another failure. */
        ScheduleQueue beginRound(long nowMs) {
            retryMs = nowMs + backoffMs;
            backoffMs = Math.min(MAX_BACKOFF_MS, 2 * backoffMs);
            if (waiting.isEmpty() && retried.isEmpty()) {
                retried = refused;
                refused = new ScheduleQueue();
            }
            return waiting.isEmpty() ? retried : waiting;
        }

        void succeeded(long nowMs) {
            outage = null;
            retryMs = nowMs;
            backoffMs = MIN_BACKOFF_MS;
        }
    }

    private final TopicIdPartition source;
    private final Clock clock;
    /** In the order in which they get their turns. */
    private final SequencedMap<DeliveryTarget, HeldTarget> targets = new LinkedHashMap<>();

    HeldTargets(TopicIdPartition source, Clock clock) {
        this.source = source;
        this.clock = clock;
    }

    /** Holds a schedule because its target accepts nothing. */
    void holdForOutage(DeliveryTarget target, PendingSchedule schedule, String why) {
        HeldTarget held = failing(target, why);
        held.outage = why;
        held.waiting.add(schedule);
    }

    /** Holds a schedule that its target does not accept, although it may accept others. */
    void holdAsRefused(DeliveryTarget target, PendingSchedule schedule, String why) {
        HeldTarget held = failing(target, why);
        if (held.refused.isEmpty())
            held.refusedRetryMs = clock.monotonicMs() + REFUSED_BACKOFF_MS;
        held.outage = null;
        held.refusal = why;
        held.backoffMs = MIN_BACKOFF_MS;
        held.refused.add(schedule);
    }

    private HeldTarget failing(DeliveryTarget target, String why) {
        HeldTarget held = targets.computeIfAbsent(target, HeldTarget::new);
        if (held.reason() == null)
            LOG.warn("Schedules of {} wait for their target: {}", source.topicPartition(), why);
        return held;
    }

    /** Holds a schedule if its target has failed others, and returns whether it has. */
    boolean holdBehindOthers(DeliveryTarget target, PendingSchedule schedule) {
        HeldTarget held = targets.get(target);
        if (held == null || held.reason() == null)
            return false;
        held.waiting.add(schedule);
        return true;
    }

    /**
     * Forgets the targets without schedules, and returns when another round may begin, by the monotonic clock. No round may
     * have any of their schedules.
     */
    long nextRoundMs() {
        targets.values().removeIf(each -> each.size() == 0);
        return targets.values().stream().mapToLong(HeldTarget::readyMs).min().orElse(Long.MAX_VALUE);
    }

    /** Returns the target whose turn it is, at or after {@link #nextRoundMs}. */
    HeldTarget next(long nowMs) {
        HeldTarget next = targets.values().stream().filter(each -> each.readyMs() <= nowMs).findFirst()
                .orElseThrow();
        targets.putLast(next.target, next);
        return next;
    }

    Collection<HeldTarget> all() {
        return targets.values();
    }
}

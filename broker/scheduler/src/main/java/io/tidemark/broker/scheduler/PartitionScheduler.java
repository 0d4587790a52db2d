package io.tidemark.broker.scheduler;

import io.tidemark.broker.scheduler.HeldTargets.HeldTarget;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.SchedulerStatus;
import io.tidemark.replication.fetch.LeaderReader;
import io.tidemark.replication.fetch.LogScanner;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.RecordBatch;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers the schedules of a partition while this broker leads it in one epoch. Owned by the shard. */
final class PartitionScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionScheduler.class);
    /** The longest sleep, after which it notices a jump of the clock or a change of the metadata. */
    private static final int MAX_SLEEP_MS = 500;
    /** How long a new leader lets any open transaction end by itself. */
    private static final int HANDOVER_MS = 500;
    private static final int HANDOVER_POLL_MS = 100;

    private final SchedulerContext context;
    private final SchedulerParts parts;
    private final DeliveryLane first;
    private final DeliveryLane retries;
    private Shard.Timer timer = () -> {};
    private long chargedBytes;
    private boolean hasLoaded;
    /** The broker that may still be finishing a round; negative if there is none. */
    private final int predecessor;
    private long loadedMs;
    private boolean hasTakenOver;
    private boolean isClosed;

    PartitionScheduler(SchedulerContext context, Partition replica, int leaderEpoch, int predecessor) {
        this.context = context;
        this.predecessor = predecessor;
        TopicIdPartition id = replica.id();
        LogScanner log = new LogScanner(new LeaderReader(replica, leaderEpoch), context.io());
        ScheduleIndex index = new ScheduleIndex(context.randomness().nextLong());
        parts = new SchedulerParts(context, replica, id, leaderEpoch, log, index,
                new LogReplay(replica, log, index, this::advance),
                new HeldTargets(id, context.clock()));
        first = new DeliveryLane(parts, false, this::advance);
        retries = new DeliveryLane(parts, true, this::advance);
    }

    void begin() {
        parts.replay().readNext();
        advance();
    }

    SchedulerParts parts() {
        return parts;
    }

    /** Returns whether a batch has the claims of one of its rounds. */
    boolean hasWritten(@Nullable String transactionalId, RecordBatch batch) {
        return first.hasWritten(transactionalId, batch) || retries.hasWritten(transactionalId, batch);
    }

    /** Begins the rounds that are possible now, and sets the timer for the next. */
    private void advance() {
        if (isClosed)
            return;
        charge(parts.index().sizeInBytes());
        if (!hasLoaded && parts.replay().isLoaded())
            loaded();
        if (hasLoaded && !hasTakenOver && !awaitsPredecessor())
            takeOver();
        long sleepMs = hasTakenOver ? Math.min(advance(first), advance(retries))
                : hasLoaded ? HANDOVER_POLL_MS : MAX_SLEEP_MS;
        timer.cancel();
        timer = parts.shard().schedule(Math.clamp(sleepMs, 1, MAX_SLEEP_MS), () -> {
            parts.log().leader().wake();
            advance();
        });
    }

    private void loaded() {
        hasLoaded = true;
        LOG.info("Loaded {} schedules of {} in leader epoch {}", parts.index().size(),
                parts.id().topicPartition(),
                parts.leaderEpoch());
        loadedMs = context.clock().monotonicMs();
    }

    /** To take over aborts the predecessor's last round, whose records may be in their targets already. */
    private boolean awaitsPredecessor() {
        long waitedMs = context.clock().monotonicMs() - loadedMs;
        if (waitedMs < HANDOVER_MS)
            return parts.index().hasOpenTransactions();
        return waitedMs < context.transactionTimeoutMs() && context.images().isAlive(predecessor)
                && parts.index().mayHaveOpenClaims(context.clock().agreedMs());
    }

    private void takeOver() {
        hasTakenOver = true;
        first.open();
        if (parts.index().hasOpenTransactions())
            retries.open();
    }

    private long advance(DeliveryLane lane) {
        long idleMs = lane.idleMs();
        if (idleMs > 0)
            return idleMs;
        if (isPaused() || !context.isTimeKnown() || parts.obstacle() != null)
            return MAX_SLEEP_MS;
        lane.beginRound();
        return lane.idleMs();
    }

    private boolean isPaused() {
        return context.images().settings().of(parts.id().topic()).get(TopicKeys.SCHEDULER_PAUSE);
    }

    private void charge(long bytes) {
        context.budget().add(bytes - chargedBytes);
        chargedBytes = bytes;
    }

    // ---- describing

    SchedulerStatus status() {
        long firstDueMs = parts.index().queues().mapToLong(ScheduleQueue::firstDueMs).min().orElseThrow();
        long nowMs = context.clock().agreedMs();
        return SchedulerStatus.newBuilder().setTopic(parts.id().topic()).setPartition(parts.id().partition())
                .setPending(parts.index().size())
                .setHeld(parts.held().all().stream().mapToLong(HeldTarget::size).sum())
                .setOverdueMs(hasLoaded && firstDueMs < nowMs ? nowMs - firstDueMs : 0).setLoading(!hasLoaded)
                .setNowMs(context.isTimeKnown() ? nowMs : 0).setPaused(isPaused())
                .setUnreadable(parts.replay().problem() != null)
                .setProblem(
                        Stream.of(parts.replay().problem(), parts.obstacle(), first.problem(),
                                retries.problem())
                                .filter(Objects::nonNull).findFirst().orElse(""))
                .build();
    }

    long delivered() {
        return first.delivered() + retries.delivered();
    }

    long aborted() {
        return first.aborted() + retries.aborted();
    }

    void close() {
        isClosed = true;
        timer.cancel();
        parts.log().leader().close();
        first.close();
        retries.close();
        charge(0);
    }
}

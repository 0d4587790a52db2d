package io.tidemark.broker.replica;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Countdown;
import io.tidemark.replication.partition.Partition;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one replica from one shard to another, without failing or reordering a write.
 *
 * <ol>
 *   <li>From its creation on, new writes are deferred. Each thread that routes writes runs one task, so all earlier ones
 *       are at the source.
 *   <li>The source waits until it has answered those, and detaches the replica.
 *   <li>The target changes the placement, attaches the replica, and runs the deferred writes.
 * </ol>
 *
 * <p>If the first two steps take too long, or the metadata changes, the replica stays and the source runs the writes.
 * Requests for the state beside a replica, such as its coordinator, count as writes.
 */
public final class ReplicaMigration {
    /** How long the source waits for the earlier writes to arrive and to be answered. */
    static final long MAX_DRAIN_MS = 1_000;
    private static final long POLL_MS = 1;
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMigration.class);

    private enum Phase {
        DRAINING, CANCELLED, DEPARTED
    }

    private final TopicIdPartition partition;
    private final ShardReplicas source;
    private final ShardReplicas target;
    private final Runnable placeOnTarget;
    private final Clock clock;
    private final long startMs;
    private final DeferredWrites writes = new DeferredWrites();
    private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.DRAINING);

    /** Whether the source still waits for the threads that route writes. Owned by the source. */
    private boolean isRouting = true;

    /** Written by the source before the phase becomes DEPARTED, and taken by the target. */
    private ReplicaLifecycle.@Nullable MigratingReplica inTransit;

    /** @param placeOnTarget changes the placement; may run twice, on any thread */
    ReplicaMigration(TopicIdPartition partition, ShardReplicas source, ShardReplicas target,
            Runnable placeOnTarget, Clock clock) {
        this.partition = partition;
        this.source = source;
        this.target = target;
        this.placeOnTarget = placeOnTarget;
        this.clock = clock;
        startMs = clock.monotonicMs();
    }

    /**
     * Has a write run on the shard that owns the replica afterwards. Safe on any thread.
     *
     * @return false if the migration is over; the placement then names that shard
     */
    public boolean defer(Consumer<ShardReplicas> write) {
        return writes.add(write);
    }

    TopicIdPartition partition() {
        return partition;
    }

    boolean isOver() {
        return writes.isReleased();
    }

    /** Returns the shard that has the replica, or is about to attach it. */
    ShardReplicas owner() {
        return phase.get() == Phase.DEPARTED ? target : source;
    }

    void begin(List<Shard> routers) {
        source.shard().schedule(MAX_DRAIN_MS, () -> endRouting(() -> writes.releaseBehindQueueOf(source)));
        Countdown routing = new Countdown(routers.size(),
                () -> source.shard().execute(() -> endRouting(this::drain)));
        routers.forEach(each -> each.execute(routing::countDown));
    }

    private void endRouting(Runnable next) {
        if (!isRouting)
            return;
        isRouting = false;
        next.run();
    }

    /** Decides the outcome at once: the caller's next task for the shard of the placement finds the replica there. */
    void settle() {
        if (phase.compareAndExchange(Phase.DRAINING, Phase.CANCELLED) == Phase.DEPARTED) {
            target.shard().execute(this::arrive);
            placeOnTarget.run();
        }
    }

    private void drain() {
        if (source.find(partition) instanceof ShardReplicas.PartitionLookup.Hosted(Partition replica))
            drain(replica);
        else
            writes.releaseOn(source);
    }

    private void drain(Partition replica) {
        boolean mayLeave = replica.departure().isPossible() && phase.get() != Phase.CANCELLED
                && elapsedMs() <= MAX_DRAIN_MS;
        boolean isWaiting = mayLeave && !replica.departure().isReady();
        replica.departure().setLeaving(isWaiting);
        if (isWaiting)
            source.shard().schedule(POLL_MS, () -> drain(replica));
        else if (mayLeave)
            depart(replica);
        else
            writes.releaseOn(source);
    }

    private void depart(Partition replica) {
        ReplicaLifecycle.MigratingReplica detached = source.lifecycle().detach(replica);
        inTransit = detached;
        if (detached != null && phase.compareAndSet(Phase.DRAINING, Phase.DEPARTED)) {
            target.shard().execute(this::arrive);
            return;
        }
        if (detached != null)
            source.lifecycle().attach(detached);
        writes.releaseOn(source);
    }

    private void arrive() {
        ReplicaLifecycle.MigratingReplica replica = inTransit;
        if (replica == null)
            return;
        inTransit = null;
        placeOnTarget.run();
        target.lifecycle().attach(replica);
        writes.releaseOn(target);
        LOG.info("Migrated {} from {} to {} in {} ms", partition.topicPartition(), source.shard(),
                target.shard(), elapsedMs());
    }

    private long elapsedMs() {
        return clock.monotonicMs() - startMs;
    }
}

package io.tidemark.broker.replica;

import io.tidemark.common.port.Countdown;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogRemoval;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.DetachedReplica;
import io.tidemark.replication.partition.LeaderTiering;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.repair.ScrubRun;
import io.tidemark.replication.shard.ShardPartitions;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.traffic.ShardTraffic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas of one shard. A replica is being opened, open, failed, or being deleted. Metadata changes that arrive
 * while it is being opened or deleted are applied afterwards. Owned by the shard.
 */
public final class ShardReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(ShardReplicas.class);

    /** The state of one replica. */
    private sealed interface Slot {
        /**
         * An I/O thread is opening its log.
         *
         * @param unassigned the partitions of this name that the metadata has taken from the broker meanwhile
         */
        record Opening(AssignedPartition newest, Set<TopicIdPartition> unassigned) implements Slot {
            Opening with(AssignedPartition next) {
                Set<TopicIdPartition> still = new HashSet<>(unassigned);
                still.remove(next.partition());
                return new Opening(next, still);
            }

            Opening without(TopicIdPartition gone) {
                Set<TopicIdPartition> more = new HashSet<>(unassigned);
                more.add(gone);
                return new Opening(newest, more);
            }
        }

        /** The replica is usable. */
        record Open(Partition partition, AssignedPartition newest) implements Slot {}

        /** Its log could not be opened. */
        record Failed(TopicIdPartition partition) implements Slot {}

        /** It is being deleted. A new topic with the same name may be waiting to replace it. */
        record Deleting(TopicIdPartition partition, @Nullable AssignedPartition next) implements Slot {}
    }

    /** The result of looking up a partition for a request. */
    public sealed interface PartitionLookup {
        /** The replica. */
        record Hosted(Partition partition) implements PartitionLookup {}

        /** There is no usable replica; {@code error} is the error for the client. */
        record Unavailable(Errors error) implements PartitionLookup {}
    }

    private final Shard shard;
    private final LogStore store;
    private final LogQueues queues;
    private final PacedExecutor openedLogs;
    private final QueuedAssignments assignments;
    private final ReplicaContext context;
    private final Map<TopicPartition, Slot> slots = new HashMap<>();
    private final ShardPartitions periodic;
    private final BackgroundCopyThrottle moves;
    private final PreferredDirectories preferred;
    /** What to run when a partition's slot is removed. */
    private final Map<TopicPartition, Runnable> onRelease = new HashMap<>();
    private final Map<String, LeadershipListener> watches = new HashMap<>();

    /** Counts the logs that are still in use after {@link #stop}; null before. */
    private @Nullable Countdown stopping;

    /**
     * Creates the state of a shard without replicas.
     *
     * @param periodic runs the periodic tasks of the open partitions
     * @param moves limits the moves between log directories
     */
    ShardReplicas(LogStore store, LogQueues queues, ReplicaContext context, ShardPartitions periodic,
            BackgroundCopyThrottle moves, PreferredDirectories preferred) {
        this.preferred = preferred;
        this.periodic = periodic;
        this.moves = moves;
        this.shard = context.shard();
        this.store = store;
        this.openedLogs = new PacedExecutor(shard);
        this.assignments = new QueuedAssignments(shard, this::assign);
        this.queues = queues;
        this.context = context;
    }

    public Shard shard() {
        return shard;
    }

    /**
     * Registers the listener for the partitions of a topic that this broker leads. Called before {@link #begin}, on
     * any thread.
     *
     * @param topic a topic without a listener
     */
    public void addLeadershipListener(String topic, LeadershipListener leadershipListener) {
        if (watches.put(topic, leadershipListener) != null)
            throw new IllegalStateException(topic + " is already being watched");
    }

    // ---- lookup

    /**
     * Looks up a partition by topic id and number. One that is still being opened is reported as
     * NOT_LEADER_OR_FOLLOWER, which clients retry.
     */
    public PartitionLookup find(TopicIdPartition wanted) {
        shard.requireOwner(this);
        Slot slot = slots.get(wanted.topicPartition());
        return switch (slot) {
            case Slot.Open open when open.newest().partition().topicId().equals(wanted.topicId()) ->
                new PartitionLookup.Hosted(open.partition());
            case Slot.Failed failed when failed.partition().topicId().equals(wanted.topicId()) ->
                new PartitionLookup.Unavailable(Errors.KAFKA_STORAGE_ERROR);
            case null, default -> new PartitionLookup.Unavailable(Errors.NOT_LEADER_OR_FOLLOWER);
        };
    }

    /** Returns the counts of what goes through the partitions. */
    public ShardTraffic traffic() {
        shard.requireOwner(this);
        return context.traffic();
    }

    /** Returns the heap in bytes that grows with the records of the logs. On any thread. */
    long segmentBytes() {
        return periodic.segmentMemory().bytes();
    }

    /** Returns how many logs could not be opened. */
    public int failedCount() {
        shard.requireOwner(this);
        return (int) slots.values().stream().filter(Slot.Failed.class::isInstance).count();
    }

    /** Returns all open partitions. */
    public List<Partition> partitions() {
        shard.requireOwner(this);
        List<Partition> open = new ArrayList<>(slots.size());
        for (Slot slot : slots.values()) {
            if (slot instanceof Slot.Open(Partition partition, _))
                open.add(partition);
        }
        return open;
    }

    /**
     * Starts to read the closed segments of some of the open partitions, and to repair what is damaged.
     *
     * @param isThrottled whether {@code log.scrub.bytes.per.second} limits it
     * @return the scrub, or null if too many wait already
     */
    public @Nullable ScrubRun scrub(Predicate<TopicIdPartition> which, boolean isThrottled) {
        shard.requireOwner(this);
        return periodic.scrub(which, isThrottled);
    }

    // ---- metadata

    /** Returns the way by which changes of the metadata reach this shard. */
    QueuedAssignments assignments() {
        return assignments;
    }

    /** Applies the current metadata of a partition that this broker holds. */
    void assign(AssignedPartition assignedPartition) {
        shard.requireOwner(this);
        if (stopping != null)
            return;
        TopicPartition key = assignedPartition.partition().topicPartition();
        Slot slot = slots.get(key);
        switch (slot) {
            case null -> open(assignedPartition);
            case Slot.Opening opening -> slots.put(key, opening.with(assignedPartition));
            case Slot.Open open -> assign(open, assignedPartition);
            case Slot.Failed failed -> {
                if (!isSame(failed.partition(), assignedPartition))
                    open(assignedPartition);
            }
            case Slot.Deleting deleting ->
                slots.put(key, new Slot.Deleting(deleting.partition(), assignedPartition));
        }
    }

    private static boolean isSame(TopicIdPartition known, AssignedPartition assignedPartition) {
        return known.topicId().equals(assignedPartition.partition().topicId());
    }

    private void assign(Slot.Open open, AssignedPartition assignedPartition) {
        TopicPartition key = assignedPartition.partition().topicPartition();
        if (!isSame(open.newest().partition(), assignedPartition)) {
            abandon(open.partition());
            slots.put(key, new Slot.Deleting(open.newest().partition(), assignedPartition));
            return;
        }
        AssignedPartition before = open.newest();
        slots.put(key, new Slot.Open(open.partition(), assignedPartition));
        if (!before.config().equals(assignedPartition.config())
                || before.minInsyncReplicas() != assignedPartition.minInsyncReplicas())
            open.partition().reconfigure(assignedPartition.config(), assignedPartition.minInsyncReplicas());
        if (!before.throttled().equals(assignedPartition.throttled()))
            open.partition().throttle(assignedPartition.throttled());
        open.partition().assign(assignedPartition.registration());
    }

    /** Deletes a replica whose topic was deleted; its leader also deletes the records in remote storage. */
    void topicDeleted(TopicIdPartition gone, boolean delaysFiles) {
        LeaderTiering tiering = find(gone) instanceof PartitionLookup.Hosted(Partition here) ? here.tiering()
                : null;
        if (tiering != null)
            tiering.deleteAll();
        unassign(gone, delaysFiles);
    }

    /**
     * Stops some replicas, and leaves their logs in the store.
     *
     * @return whether all of them are released; otherwise the caller asks again
     */
    boolean closeAll(Predicate<TopicIdPartition> which) {
        shard.requireOwner(this);
        if (stopping != null)
            return false;
        List<Slot> found = slots.values().stream().filter(slot -> isAny(slot, which)).toList();
        for (Slot slot : found) {
            if (slot instanceof Slot.Open(Partition partition, _)) {
                abandon(partition);
                slots.put(partition.id().topicPartition(), new Slot.Deleting(partition.id(), null));
            } else if (slot instanceof Slot.Failed(TopicIdPartition partition)) {
                release(partition.topicPartition());
            }
        }
        return found.isEmpty();
    }

    private static boolean isAny(Slot slot, Predicate<TopicIdPartition> which) {
        return switch (slot) {
            case Slot.Opening opening -> which.test(opening.newest().partition());
            case Slot.Open open -> which.test(open.partition().id());
            case Slot.Failed failed -> which.test(failed.partition());
            case Slot.Deleting(var partition, var next) ->
                which.test(partition) || (next != null && which.test(next.partition()));
        };
    }

    /** Deletes a replica, because this broker no longer holds the partition or the topic was deleted. */
    void unassign(TopicIdPartition gone) {
        unassign(gone, false);
    }

    private void unassign(TopicIdPartition gone, boolean delaysFiles) {
        shard.requireOwner(this);
        if (stopping != null)
            return;
        TopicPartition key = gone.topicPartition();
        Slot slot = slots.get(key);
        switch (slot) {
            case null -> {
                // It was never here.
            }
            case Slot.Opening opening -> slots.put(key, opening.without(gone));
            case Slot.Open open -> {
                if (isSame(gone, open.newest())) {
                    delete(open.partition(), delaysFiles ? open.newest().config().fileDeleteDelayMs() : 0);
                    slots.put(key, new Slot.Deleting(gone, null));
                }
            }
            case Slot.Failed _ -> release(key);
            case Slot.Deleting deleting -> {
                AssignedPartition next = deleting.next();
                if (next != null && isSame(gone, next))
                    slots.put(key, new Slot.Deleting(deleting.partition(), null));
            }
        }
    }

    // ---- opening

    private void open(AssignedPartition assignedPartition) {
        TopicIdPartition partition = assignedPartition.partition();
        slots.put(partition.topicPartition(), new Slot.Opening(assignedPartition, Set.of()));
        LogDirectory preferredDirectory = preferred.take(partition.topicPartition());
        var wanted = new LogStore.NewLog(partition.topicPartition(), partition.topicId(), preferredDirectory);
        context.onIo(queues.openings().add(wanted, () -> {
            try {
                PartitionLog log = store.create(partition.topicPartition(), partition.topicId(),
                        preferredDirectory);
                LogDirectory directory = Objects
                        .requireNonNull(store.directoryOf(partition.topicPartition()));
                openedLogs.execute(() -> opened(partition, log, directory));
            } catch (LogOfflineException e) {
                shard.execute(() -> notOpened(partition, e));
            }
        }));
    }

    private void opened(TopicIdPartition partition, PartitionLog log, LogDirectory directory) {
        if (!(slots.get(partition.topicPartition()) instanceof Slot.Opening(var newest, var unassigned)))
            throw new IllegalStateException(partition + " was never opened");
        if (stopping != null) {
            stopping.countDown();
            return;
        }
        log.reconfigure(newest.config());
        Partition open = new Partition(context, partition, newest.originalName(), log, directory, newest.minInsyncReplicas());
        boolean isDeleted = unassigned.contains(partition);
        if (isDeleted || !isSame(partition, newest)) {
            if (isDeleted)
                delete(open, 0);
            else
                abandon(open);
            slots.put(partition.topicPartition(),
                    new Slot.Deleting(partition, unassigned.contains(newest.partition()) ? null : newest));
            return;
        }
        serve(open, newest);
    }

    private void serve(Partition open, AssignedPartition newest) {
        TopicIdPartition partition = newest.partition();
        slots.put(partition.topicPartition(), new Slot.Open(open, newest));
        LeadershipListener leadershipListener = watches.get(partition.topic());
        if (leadershipListener != null) {
            open.onLeadershipChange(() -> leadershipListener.changed(open));
            open.departure().pin();
        }
        periodic.add(open);
        open.throttle(newest.throttled());
        open.assign(newest.registration());
        LogDirectory unfinished = store.moves().unfinished(partition.topicPartition());
        if (unfinished != null)
            open.moveTo(store, moves, unfinished);
    }

    private void notOpened(TopicIdPartition partition, LogOfflineException why) {
        LOG.error("Failed to open {}: {}", partition, why.getMessage());
        slots.put(partition.topicPartition(), new Slot.Failed(partition));
        if (stopping != null)
            stopping.countDown();
    }

    // ---- moving between log directories

    /**
     * Starts a move of a partition to another log directory of this broker (KIP-113). If the broker does not hold the
     * partition, the directory is remembered for when it is assigned.
     *
     * @param target one of the store's
     * @return {@link Errors#NONE}, or why it does not move now: {@link Errors#NOT_LEADER_OR_FOLLOWER} if it is not
     *     here
     */
    public Errors moveTo(TopicPartition partition, LogDirectory target) {
        shard.requireOwner(this);
        if (target.failure() != null)
            return Errors.KAFKA_STORAGE_ERROR;
        return switch (slots.get(partition)) {
            case Slot.Open open -> moveTo(open.partition(), target);
            case Slot.Failed _ -> Errors.KAFKA_STORAGE_ERROR;
            case null, default -> remember(partition, target);
        };
    }

    private Errors moveTo(Partition partition, LogDirectory target) {
        if (partition.isOffline() || partition.log().isOffline())
            return Errors.KAFKA_STORAGE_ERROR;
        partition.moveTo(store, moves, target);
        return Errors.NONE;
    }

    private Errors remember(TopicPartition partition, LogDirectory target) {
        preferred.put(partition, target);
        return Errors.NOT_LEADER_OR_FOLLOWER;
    }

    // ---- migrating between shards

    /** A replica between two shards. */
    record MigratingReplica(DetachedReplica state, AssignedPartition newest) {}

    /** Takes out a replica that is ready to depart. Returns null, and keeps it, if its disk fails meanwhile. */
    @Nullable
    MigratingReplica detach(Partition partition) {
        DetachedReplica state = partition.detach();
        if (state == null)
            return null;
        periodic.remove(partition.id());
        Slot.Open slot = (Slot.Open) Objects.requireNonNull(slots.remove(partition.id().topicPartition()));
        return new MigratingReplica(state, slot.newest());
    }

    /** Serves a detached replica, which the placement must have on this shard by now. */
    void attach(MigratingReplica replica) {
        shard.requireOwner(this);
        if (stopping != null)
            return;
        TopicIdPartition id = replica.newest().partition();
        PartitionLog log = replica.state().log();
        try {
            log.transferTo(store.ownerOf(id.topicPartition()));
        } catch (LogOfflineException e) {
            notOpened(id, e);
            return;
        }
        Partition partition = new Partition(context, id, replica.newest().originalName(), log, replica.state().directory(),
                replica.newest().minInsyncReplicas());
        partition.continueFrom(replica.state());
        serve(partition, replica.newest());
    }

    // ---- deleting

    private void delete(Partition partition, long delayMs) {
        periodic.remove(partition.id());
        TopicPartition key = partition.id().topicPartition();
        partition.remove(() -> context.onIo(queues.deletions().add(key, () -> deleteLog(key, delayMs))));
    }

    /**
     * Stops a replica whose name another topic has taken, though this broker has not seen its deletion. The log stays,
     * and becomes a stray when the other topic's is created.
     */
    private void abandon(Partition partition) {
        periodic.remove(partition.id());
        partition.removeKeepingLog(() -> shard.execute(() -> deleted(partition.id().topicPartition())));
    }

    /** Runs on an I/O thread. After a failure the log's directory is offline, and the next log uses another one. */
    private void deleteLog(TopicPartition key, long delayMs) {
        try {
            LogRemoval removal;
            try {
                removal = store.delete(key, delayMs);
            } finally {
                shard.execute(() -> deleted(key));
            }
            if (removal != null)
                removal.remove();
        } catch (IOException e) {
            LOG.warn("Failed to delete the log of {}: {}", key, e.toString());
        }
    }

    private void deleted(TopicPartition key) {
        if (stopping == null && slots.get(key) instanceof Slot.Deleting(_, AssignedPartition next)
                && next != null)
            open(next);
        else
            release(key);
        if (stopping != null)
            stopping.countDown();
    }

    /** Runs a task once this shard has no replica of that name, in any state. Replaces an earlier such task. */
    void whenReleased(TopicPartition key, Runnable task) {
        if (slots.containsKey(key))
            onRelease.put(key, task);
        else
            task.run();
    }

    private void release(TopicPartition key) {
        slots.remove(key);
        Runnable task = onRelease.remove(key);
        if (task != null)
            task.run();
    }

    // ---- start and stop

    /** Starts the periodic tasks. */
    void begin() {
        shard.requireOwner(this);
        periodic.begin();
    }

    /** Removes expired segments now. */
    void applyRetention() {
        periodic.applyRetention();
    }

    /**
     * Stops all partitions; later assignments are ignored.
     *
     * @param whenReleased runs once nothing uses their logs any more
     */
    void stop(Runnable whenReleased) {
        shard.requireOwner(this);
        periodic.stop();
        Countdown running = new Countdown(slots.size() + 1, whenReleased);
        stopping = running;
        for (Slot slot : slots.values()) {
            // The logs that are being opened or deleted are counted when their I/O thread is done.
            if (slot instanceof Slot.Open open)
                open.partition().stop(running::countDown);
            else if (slot instanceof Slot.Failed)
                running.countDown();
        }
        running.countDown();
    }

    @Override
    public String toString() {
        return "the partitions of " + shard;
    }
}

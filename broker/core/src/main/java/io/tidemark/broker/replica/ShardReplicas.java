package io.tidemark.broker.replica;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Countdown;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.LeaderTiering;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.repair.ScrubRun;
import io.tidemark.replication.shard.ShardPartitions;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.traffic.ShardTraffic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas of one shard: takes them through their {@linkplain ReplicaSlot states}, and looks them up for requests.
 * Opening or deleting a log takes time on an I/O thread, so metadata changes that arrive meanwhile are applied
 * afterwards. Owned by the shard.
 */
public final class ShardReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(ShardReplicas.class);

    /** The result of looking up a partition for a request. */
    public sealed interface PartitionLookup {
        /** The replica. */
        record Hosted(Partition partition) implements PartitionLookup {}

        /** There is no usable replica; {@code error} is the error for the client. */
        record Unavailable(Errors error) implements PartitionLookup {}
    }

    private final Shard shard;
    private final ReplicaContext context;
    private final ShardPartitions periodic;
    private final ReplicaStorage storage;
    private final QueuedAssignments assignments;
    private final Map<TopicPartition, ReplicaSlot> slots = new HashMap<>();
    /** What to run when a partition's slot is removed. */
    private final Map<TopicPartition, Runnable> onRelease = new HashMap<>();
    private final Map<String, LeadershipListener> listenersByTopic = new HashMap<>();
    private @Nullable LeadershipListener scheduleListener;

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
        this.shard = context.shard();
        this.context = context;
        this.periodic = periodic;
        this.storage = new ReplicaStorage(context, store, queues, moves, preferred);
        this.assignments = new QueuedAssignments(shard, this::assign);
    }

    void reconfigured() {
        periodic.reconfigured();
    }

    public Shard shard() {
        return shard;
    }

    public Clock clock() {
        return context.clock();
    }

    /**
     * Registers the listener for the partitions of a topic that this broker leads. Called before {@link #begin}, on
     * any thread.
     *
     * @param topic a topic without a listener
     */
    public void addLeadershipListener(String topic, LeadershipListener leadershipListener) {
        if (listenersByTopic.put(topic, leadershipListener) != null)
            throw new IllegalStateException(topic + " is already being watched");
    }

    /** As {@link #addLeadershipListener}, for all topics with {@code scheduler.enable}, which a topic has for good. */
    public void setScheduleListener(LeadershipListener leadershipListener) {
        scheduleListener = leadershipListener;
    }

    // ---- lookup

    /**
     * Looks up a partition by topic id and number. One that is still being opened is reported as
     * NOT_LEADER_OR_FOLLOWER, which clients retry.
     */
    public PartitionLookup find(TopicIdPartition wanted) {
        shard.requireOwner(this);
        ReplicaSlot slot = slots.get(wanted.topicPartition());
        return switch (slot) {
            case ReplicaSlot.Open open when open.newest().partition().topicId().equals(wanted.topicId()) ->
                new PartitionLookup.Hosted(open.partition());
            case ReplicaSlot.Failed failed when failed.partition().topicId().equals(wanted.topicId()) ->
                new PartitionLookup.Unavailable(Errors.KAFKA_STORAGE_ERROR);
            case null, default -> new PartitionLookup.Unavailable(Errors.NOT_LEADER_OR_FOLLOWER);
        };
    }

    /** Returns whether this broker is to lead a partition, and is still opening its log. */
    public boolean isAboutToLead(TopicIdPartition partition) {
        shard.requireOwner(this);
        AssignedPartition next = switch (slots.get(partition.topicPartition())) {
            case ReplicaSlot.Opening opening when !opening.unassigned().contains(partition) ->
                opening.newest();
            case ReplicaSlot.Deleting deleting -> deleting.next();
            case null, default -> null;
        };
        return stopping == null && next != null && isSameTopic(partition, next)
                && next.registration().isLedBy(context.brokerId());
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
        return (int) slots.values().stream().filter(ReplicaSlot.Failed.class::isInstance).count();
    }

    /** Returns all open partitions. */
    public List<Partition> partitions() {
        shard.requireOwner(this);
        List<Partition> open = new ArrayList<>(slots.size());
        for (ReplicaSlot slot : slots.values()) {
            if (slot instanceof ReplicaSlot.Open(Partition partition, _))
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
        ReplicaSlot slot = slots.get(key);
        switch (slot) {
            case null -> open(assignedPartition);
            case ReplicaSlot.Opening opening -> slots.put(key, opening.with(assignedPartition));
            case ReplicaSlot.Open open -> assign(open, assignedPartition);
            case ReplicaSlot.Failed failed -> {
                if (!isSameTopic(failed.partition(), assignedPartition))
                    open(assignedPartition);
            }
            case ReplicaSlot.Deleting deleting ->
                slots.put(key, new ReplicaSlot.Deleting(deleting.partition(), assignedPartition));
        }
    }

    private static boolean isSameTopic(TopicIdPartition known, AssignedPartition assignedPartition) {
        return known.topicId().equals(assignedPartition.partition().topicId());
    }

    private void assign(ReplicaSlot.Open open, AssignedPartition assignedPartition) {
        TopicPartition key = assignedPartition.partition().topicPartition();
        if (!isSameTopic(open.newest().partition(), assignedPartition)) {
            abandon(open.partition());
            slots.put(key, new ReplicaSlot.Deleting(open.newest().partition(), assignedPartition));
            return;
        }
        AssignedPartition before = open.newest();
        slots.put(key, new ReplicaSlot.Open(open.partition(), assignedPartition));
        if (!before.config().equals(assignedPartition.config()))
            open.partition().reconfigure(assignedPartition.config());
        if (!before.throttled().equals(assignedPartition.throttled()))
            open.partition().throttle(assignedPartition.throttled());
        if (before.minInsyncReplicas() == assignedPartition.minInsyncReplicas())
            open.partition().assign(assignedPartition.registration());
        else
            open.partition().assign(assignedPartition.registration(), assignedPartition.minInsyncReplicas());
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
        List<ReplicaSlot> found = slots.values().stream().filter(slot -> isAny(slot, which)).toList();
        for (ReplicaSlot slot : found) {
            if (slot instanceof ReplicaSlot.Open(Partition partition, _)) {
                abandon(partition);
                slots.put(partition.id().topicPartition(), new ReplicaSlot.Deleting(partition.id(), null));
            } else if (slot instanceof ReplicaSlot.Failed(TopicIdPartition partition)) {
                release(partition.topicPartition());
            }
        }
        return found.isEmpty();
    }

    private static boolean isAny(ReplicaSlot slot, Predicate<TopicIdPartition> which) {
        return switch (slot) {
            case ReplicaSlot.Opening opening -> which.test(opening.newest().partition());
            case ReplicaSlot.Open open -> which.test(open.partition().id());
            case ReplicaSlot.Failed failed -> which.test(failed.partition());
            case ReplicaSlot.Deleting(var partition, var next) ->
                which.test(partition) || (next != null && which.test(next.partition()));
        };
    }

    /** Deletes the replica of a partition that has moved to other brokers. */
    void unassign(TopicIdPartition gone) {
        remove(gone, Errors.NOT_LEADER_OR_FOLLOWER, false);
    }

    /** Deletes a replica whose topic was deleted; its leader also deletes the records in remote storage. */
    void topicDeleted(TopicIdPartition gone, boolean delaysFiles) {
        LeaderTiering tiering = find(gone) instanceof PartitionLookup.Hosted(Partition here) ? here.tiering()
                : null;
        if (tiering != null)
            tiering.deleteAll();
        remove(gone, Errors.UNKNOWN_TOPIC_OR_PARTITION, delaysFiles);
    }

    private void remove(TopicIdPartition gone, Errors error, boolean delaysFiles) {
        shard.requireOwner(this);
        if (stopping != null)
            return;
        TopicPartition key = gone.topicPartition();
        ReplicaSlot slot = slots.get(key);
        switch (slot) {
            case null -> {
                // It was never here.
            }
            case ReplicaSlot.Opening opening -> slots.put(key, opening.without(gone));
            case ReplicaSlot.Open open -> {
                if (isSameTopic(gone, open.newest())) {
                    delete(open.partition(), error,
                            delaysFiles ? open.newest().config().fileDeleteDelayMs() : 0);
                    slots.put(key, new ReplicaSlot.Deleting(gone, null));
                }
            }
            case ReplicaSlot.Failed _ -> release(key);
            case ReplicaSlot.Deleting deleting -> {
                AssignedPartition next = deleting.next();
                if (next != null && isSameTopic(gone, next))
                    slots.put(key, new ReplicaSlot.Deleting(deleting.partition(), null));
            }
        }
    }

    // ---- opening

    private void open(AssignedPartition assignedPartition) {
        TopicIdPartition partition = assignedPartition.partition();
        slots.put(partition.topicPartition(), new ReplicaSlot.Opening(assignedPartition, Set.of()));
        storage.open(partition, (log, directory) -> opened(partition, log, directory),
                why -> notOpened(partition, why));
    }

    private void opened(TopicIdPartition partition, PartitionLog log, LogDirectory directory) {
        if (!(slots
                .get(partition.topicPartition()) instanceof ReplicaSlot.Opening(var newest, var unassigned)))
            throw new IllegalStateException(partition + " was never opened");
        if (stopping != null) {
            stopping.countDown();
            return;
        }
        log.reconfigure(newest.config());
        Partition open = new Partition(context, partition, newest.originalName(), log, directory,
                newest.minInsyncReplicas());
        boolean isDeleted = unassigned.contains(partition);
        if (isDeleted || !isSameTopic(partition, newest)) {
            if (isDeleted)
                delete(open, Errors.NOT_LEADER_OR_FOLLOWER, 0);
            else
                abandon(open);
            slots.put(partition.topicPartition(),
                    new ReplicaSlot.Deleting(partition,
                            unassigned.contains(newest.partition()) ? null : newest));
            return;
        }
        serve(open, newest);
    }

    private void serve(Partition open, AssignedPartition newest) {
        TopicIdPartition partition = newest.partition();
        slots.put(partition.topicPartition(), new ReplicaSlot.Open(open, newest));
        LeadershipListener leadershipListener = newest.config().acceptance().records().areSchedules()
                ? scheduleListener
                : listenersByTopic.get(partition.topic());
        if (leadershipListener != null)
            open.onLeadershipChange(() -> leadershipListener.changed(open));
        periodic.add(open);
        open.throttle(newest.throttled());
        open.assign(newest.registration());
        storage.resumeMove(open);
    }

    private void notOpened(TopicIdPartition partition, LogOfflineException why) {
        LOG.error("Failed to open {}: {}", partition, why.getMessage());
        slots.put(partition.topicPartition(), new ReplicaSlot.Failed(partition));
        if (stopping != null)
            stopping.countDown();
    }

    // ---- deleting

    private void delete(Partition partition, Errors error, long delayMs) {
        periodic.remove(partition.id());
        TopicPartition key = partition.id().topicPartition();
        partition.remove(error, () -> storage.delete(key, delayMs, () -> deleted(key)));
    }

    /**
     * Stops a replica whose name another topic has taken, though this broker has not seen its deletion. The log stays,
     * and becomes a stray when the other topic's is created.
     */
    private void abandon(Partition partition) {
        periodic.remove(partition.id());
        partition.removeKeepingLog(() -> shard.execute(() -> deleted(partition.id().topicPartition())));
    }

    private void deleted(TopicPartition key) {
        if (stopping == null && slots.get(key) instanceof ReplicaSlot.Deleting(_, AssignedPartition next)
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
            case ReplicaSlot.Open open -> storage.moveTo(open.partition(), target);
            case ReplicaSlot.Failed _ -> Errors.KAFKA_STORAGE_ERROR;
            case null, default -> storage.remember(partition, target);
        };
    }

    // ---- periodic tasks, and the stop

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
        for (ReplicaSlot slot : slots.values()) {
            // The logs that are being opened or deleted are counted when their I/O thread is done.
            if (slot instanceof ReplicaSlot.Open open)
                open.partition().stop(running::countDown);
            else if (slot instanceof ReplicaSlot.Failed)
                running.countDown();
        }
        running.countDown();
    }

    @Override
    public String toString() {
        return "the partitions of " + shard;
    }
}

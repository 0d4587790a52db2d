package io.tidemark.broker.replica;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.partition.LeaderTiering;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.repair.ScrubRun;
import io.tidemark.replication.shard.ShardPartitions;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.traffic.ShardTraffic;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of one shard, as requests and features see them. {@link ReplicaLifecycle} opens and deletes them.
 * Owned by the shard.
 */
public final class ShardReplicas {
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
    private final ReplicaLifecycle lifecycle;
    private final QueuedAssignments assignments;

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
        this.lifecycle = new ReplicaLifecycle(context, storage, periodic);
        this.assignments = new QueuedAssignments(shard, lifecycle::assign);
    }

    void reconfigured() {
        periodic.reconfigured();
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
        lifecycle.addLeadershipListener(topic, leadershipListener);
    }

    /** As {@link #addLeadershipListener}, for all topics with {@code scheduler.enable}, which a topic has for good. */
    public void setScheduleListener(LeadershipListener leadershipListener) {
        lifecycle.setScheduleListener(leadershipListener);
    }

    // ---- lookup

    /**
     * Looks up a partition by topic id and number. One that is still being opened is reported as
     * NOT_LEADER_OR_FOLLOWER, which clients retry.
     */
    public PartitionLookup find(TopicIdPartition wanted) {
        shard.requireOwner(this);
        ReplicaSlot slot = lifecycle.slot(wanted.topicPartition());
        return switch (slot) {
            case ReplicaSlot.Open open when open.newest().partition().topicId().equals(wanted.topicId()) ->
                new PartitionLookup.Hosted(open.partition());
            case ReplicaSlot.Failed failed when failed.partition().topicId().equals(wanted.topicId()) ->
                new PartitionLookup.Unavailable(Errors.KAFKA_STORAGE_ERROR);
            case null, default -> new PartitionLookup.Unavailable(Errors.NOT_LEADER_OR_FOLLOWER);
        };
    }

    /** Returns whether this broker is to lead a partition, and is still opening its log. */
    public boolean isAboutToLead(TopicIdPartition wanted) {
        shard.requireOwner(this);
        return lifecycle.isAboutToLead(wanted);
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
        return (int) lifecycle.slots().stream().filter(ReplicaSlot.Failed.class::isInstance).count();
    }

    /** Returns all open partitions. */
    public List<Partition> partitions() {
        shard.requireOwner(this);
        List<Partition> open = new ArrayList<>(lifecycle.slots().size());
        for (ReplicaSlot slot : lifecycle.slots()) {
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

    ReplicaLifecycle lifecycle() {
        return lifecycle;
    }

    /** Returns the way by which changes of the metadata reach this shard. */
    QueuedAssignments assignments() {
        return assignments;
    }

    /** Deletes a replica whose topic was deleted; its leader also deletes the records in remote storage. */
    void topicDeleted(TopicIdPartition gone, boolean delaysFiles) {
        LeaderTiering tiering = find(gone) instanceof PartitionLookup.Hosted(Partition here) ? here.tiering()
                : null;
        if (tiering != null)
            tiering.deleteAll();
        lifecycle.topicDeleted(gone, delaysFiles);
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
        return switch (lifecycle.slot(partition)) {
            case ReplicaSlot.Open open -> storage.moveTo(open.partition(), target);
            case ReplicaSlot.Failed _ -> Errors.KAFKA_STORAGE_ERROR;
            case null, default -> storage.remember(partition, target);
        };
    }

    // ---- periodic tasks

    /** Starts the periodic tasks. */
    void begin() {
        shard.requireOwner(this);
        periodic.begin();
    }

    /** Removes expired segments now. */
    void applyRetention() {
        periodic.applyRetention();
    }

    @Override
    public String toString() {
        return "the partitions of " + shard;
    }
}

package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Builds the event that changes a partition, for the controller's decisions. The event contains only the fields that
 * differ; the partition epoch increases by one, and the leader epoch too when the leader changes. Owned by one thread.
 */
public final class PartitionChangeBuilder {
    private final PartitionImage was;
    private final PartitionChanged.Builder event;
    private @Nullable ReplicaDirectories directories;
    private boolean differs;

    public PartitionChangeBuilder(Uuid topicId, int partition, PartitionImage was) {
        this.was = was;
        event = PartitionChanged.newBuilder()
                .setTopicId(UuidValues.of(topicId))
                .setPartition(partition)
                .setPartitionEpoch(was.partitionEpoch() + 1);
    }

    /** Sets the replicas; their directories become unknown unless {@link #directories} is called as well. */
    public PartitionChangeBuilder replicas(BrokerIds replicas) {
        list(PartitionChanged.REPLICAS_FIELD_NUMBER, was.replicas(), replicas, event::addReplicas);
        return this;
    }

    public PartitionChangeBuilder isr(BrokerIds isr) {
        list(PartitionChanged.ISR_FIELD_NUMBER, was.isr(), isr, event::addIsr);
        return this;
    }

    public PartitionChangeBuilder eligibleLeaderReplicas(BrokerIds elr) {
        list(PartitionChanged.ELIGIBLE_LEADER_REPLICAS_FIELD_NUMBER, was.eligibleLeaderReplicas(), elr,
                event::addEligibleLeaderReplicas);
        return this;
    }

    public PartitionChangeBuilder addingReplicas(BrokerIds adding) {
        list(PartitionChanged.ADDING_REPLICAS_FIELD_NUMBER, was.addingReplicas(), adding,
                event::addAddingReplicas);
        return this;
    }

    public PartitionChangeBuilder removingReplicas(BrokerIds removing) {
        list(PartitionChanged.REMOVING_REPLICAS_FIELD_NUMBER, was.removingReplicas(), removing,
                event::addRemovingReplicas);
        return this;
    }

    /** Sets the leader, or {@link PartitionImage#NO_LEADER}; the leader epoch increases if the leader changes. */
    public PartitionChangeBuilder leader(int leader) {
        if (leader == was.leader())
            return this;
        event.setLeader(leader);
        return newLeaderEpoch();
    }

    /** Increases the leader epoch even if the leader stays, so that the followers check their logs against it again. */
    public PartitionChangeBuilder newLeaderEpoch() {
        return newLeaderEpoch(0);
    }

    /** Increases the leader epoch, to at least this one. */
    public PartitionChangeBuilder newLeaderEpoch(int least) {
        event.setLeaderEpoch(Math.max(least, was.leaderEpoch() + 1));
        differs = true;
        return this;
    }

    /** Creates an event even if only the partition epoch changes, so that pending ISR proposals become stale. */
    public PartitionChangeBuilder newPartitionEpoch() {
        differs = true;
        return this;
    }

    public PartitionChangeBuilder lastKnownLeader(int leader) {
        if (leader == was.lastKnownLeader())
            return this;
        event.setLastKnownLeader(leader);
        differs = true;
        return this;
    }

    public PartitionChangeBuilder awaitsReplicas(boolean awaits) {
        if (awaits == was.awaitsReplicas())
            return this;
        event.setAwaitsReplicas(awaits);
        differs = true;
        return this;
    }

    public PartitionChangeBuilder directories(ReplicaDirectories now) {
        directories = now;
        return this;
    }

    /** The event; empty if nothing would change. */
    public Optional<MetadataRecord> toRecord() {
        PartitionChanged.Builder complete = event.clone();
        ReplicaDirectories newDirectories = directories;
        boolean moves = newDirectories != null && !newDirectories.equals(keptDirectories());
        if (newDirectories != null && moves)
            addDirectories(complete, newDirectories);
        return differs || moves
                ? Optional.of(MetadataRecord.newBuilder().setPartitionChanged(complete).build())
                : Optional.empty();
    }

    private ReplicaDirectories keptDirectories() {
        return event.getReplicasCount() > 0 ? ReplicaDirectories.UNKNOWN : was.directories();
    }

    private static void addDirectories(PartitionChanged.Builder complete, ReplicaDirectories directories) {
        if (directories.isUnknown())
            complete.addEmptied(PartitionChanged.DIRECTORIES_FIELD_NUMBER);
        for (int i = 0; i < 2 * directories.size(); i++)
            complete.addDirectories(directories.half(i));
    }

    private void list(int field, BrokerIds old, BrokerIds now, Consumer<Integer> add) {
        if (now.equals(old))
            return;
        if (now.isEmpty())
            event.addEmptied(field);
        now.stream().forEach(add::accept);
        differs = true;
    }
}

package io.tidemark.common.metadata.image;

import com.google.protobuf.UnknownFieldSet;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.UuidValue;
import java.util.Objects;
import org.apache.kafka.common.Uuid;

/**
 * The metadata of one partition. Immutable; the constructor checks these invariants:
 *
 * <ul>
 *   <li>there are replicas, which include the ISR, the eligible leader replicas (ELR), and the adding and removing
 *       replicas;
 *   <li>no replica is both in the ISR and in the ELR, or both adding and removing;
 *   <li>the leader, if there is one, is in the ISR; the last known leader is a replica, or unknown;
 *   <li>epochs are not negative; directories are known for all replicas or for none.
 * </ul>
 *
 * <p>There may be a million of these in memory: each takes 40 bytes, and lists are shared ({@link PartitionReplay}).
 * Fields that most partitions do not use are behind one reference, {@link RareFields}.
 */
public final class PartitionImage {
    /** There is no leader, or no last known leader. */
    public static final int NO_LEADER = -1;

    /** The last known leader after a recovery of the quorum: any replica may have led since the metadata was written. */
    public static final int UNKNOWN_LEADER = -2;

    private final BrokerIds replicas;
    private final BrokerIds isr;
    private final ReplicaDirectories directories;
    private final RareFields rareFields;
    private final int leader;
    private final int leaderEpoch;
    private final int partitionEpoch;

    /**
     * The fields that only a partition with failed or missing replicas or under reassignment uses.
     *
     * @param eligibleLeaderReplicas KIP-966
     * @param lastKnownLeader or {@link #NO_LEADER}
     * @param addingReplicas of a reassignment
     * @param removingReplicas of a reassignment
     * @param awaitsReplicas see {@link PartitionImage#awaitsReplicas}
     * @param unknown fields that newer nodes wrote
     */
    record RareFields(BrokerIds eligibleLeaderReplicas, int lastKnownLeader, BrokerIds addingReplicas,
            BrokerIds removingReplicas, boolean awaitsReplicas, UnknownFieldSet unknown) {
        static final RareFields NOTHING = empty(false);
        private static final RareFields ONLY_AWAITING = empty(true);

        private static RareFields empty(boolean awaitsReplicas) {
            return new RareFields(BrokerIds.NONE, NO_LEADER, BrokerIds.NONE, BrokerIds.NONE, awaitsReplicas,
                    UnknownFieldSet.getDefaultInstance());
        }

        /** Returns a shared instance for the usual partitions, also for those of a small cluster. */
        static RareFields of(BrokerIds elr, int lastKnownLeader, BrokerIds adding, BrokerIds removing,
                boolean awaitsReplicas, UnknownFieldSet unknown) {
            boolean nothing = lastKnownLeader == NO_LEADER && elr.isEmpty() && adding.isEmpty()
                    && removing.isEmpty() && unknown.isEmpty();
            if (nothing)
                return awaitsReplicas ? ONLY_AWAITING : NOTHING;
            return new RareFields(elr, lastKnownLeader, adding, removing, awaitsReplicas, unknown);
        }
    }

    PartitionImage(BrokerIds replicas, BrokerIds isr, int leader, int leaderEpoch, int partitionEpoch,
            ReplicaDirectories directories, RareFields rareFields) {
        this.replicas = replicas;
        this.isr = isr;
        this.leader = leader;
        this.leaderEpoch = leaderEpoch;
        this.partitionEpoch = partitionEpoch;
        this.directories = directories;
        this.rareFields = rareFields;
        check(!replicas.isEmpty(), "it has no replicas");
        check(replicas.containsAll(isr), "its ISR is not within its replicas");
        check(leader == NO_LEADER || isr.contains(leader), "its leader is not in its ISR");
        check(leaderEpoch >= 0 && partitionEpoch >= 0, "an epoch is negative");
        check(directories.isUnknown() || directories.size() == replicas.size(),
                "it does not have one directory for each replica");
        if (hasRare())
            checkRare();
    }

    private void checkRare() {
        BrokerIds elr = rareFields.eligibleLeaderReplicas;
        check(replicas.containsAll(elr), "its eligible leader replicas are not within its replicas");
        check(!isr.containsAny(elr), "an eligible leader replica is in the ISR too");
        check(replicas.containsAll(rareFields.addingReplicas),
                "what is being added is not within its replicas");
        check(replicas.containsAll(rareFields.removingReplicas),
                "what is being removed is not within its replicas");
        check(!rareFields.addingReplicas.containsAny(rareFields.removingReplicas),
                "a replica is being added and being removed");
        check(rareFields.lastKnownLeader == NO_LEADER || isLastLeaderUnknown()
                || replicas.contains(rareFields.lastKnownLeader),
                "its last known leader is not among its replicas");
    }

    private void check(boolean holds, String otherwise) {
        if (!holds)
            throw new IllegalArgumentException(
                    "invalid partition: " + otherwise + ": " + this);
    }

    /** The brokers that have a replica, the preferred leader first. */
    public BrokerIds replicas() {
        return replicas;
    }

    /** The replicas that are in sync. */
    public BrokerIds isr() {
        return isr;
    }

    /** The leader's broker id, or {@link #NO_LEADER}. */
    public int leader() {
        return leader;
    }

    public boolean hasLeader() {
        return leader != NO_LEADER;
    }

    /** The first replica, which leads whenever it can. */
    public int preferredLeader() {
        return replicas.get(0);
    }

    /** Increases with each change of the leader. */
    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** Increases with each change of the partition. */
    public int partitionEpoch() {
        return partitionEpoch;
    }

    /** Replicas outside the ISR that are known to have all records below the high watermark (KIP-966). */
    public BrokerIds eligibleLeaderReplicas() {
        return rareFields.eligibleLeaderReplicas;
    }

    /** The last leader or {@link #UNKNOWN_LEADER}, while there is none; else {@link #NO_LEADER}. */
    public int lastKnownLeader() {
        return rareFields.lastKnownLeader;
    }

    /** Whether the partition has had no leader since a recovery of the quorum. */
    public boolean isLastLeaderUnknown() {
        return rareFields.lastKnownLeader == UNKNOWN_LEADER;
    }

    public BrokerIds addingReplicas() {
        return rareFields.addingReplicas;
    }

    public BrokerIds removingReplicas() {
        return rareFields.removingReplicas;
    }

    /** Whether a reassignment is in progress. */
    public boolean isReassigning() {
        return !rareFields.addingReplicas.isEmpty() || !rareFields.removingReplicas.isEmpty();
    }

    /** Whether it has fewer replicas than the default only for lack of brokers, and gets more when they join. */
    public boolean awaitsReplicas() {
        return rareFields.awaitsReplicas;
    }

    /** The log directory of a broker's replica; the zero id where it is not known, or there is no replica. */
    public Uuid directory(int brokerId) {
        int index = directories.isUnknown() ? -1 : replicas.indexOf(brokerId);
        return index < 0 ? Uuid.ZERO_UUID : directories.get(index);
    }

    /** Whether a broker leads, or could be elected without an unclean election. */
    public boolean isLeaderCandidate(int brokerId) {
        return isr().contains(brokerId) || eligibleLeaderReplicas().contains(brokerId) || leader() == brokerId
                || lastKnownLeader() == brokerId;
    }

    /** Whether a broker's replica has lost its log, and has not been in sync since. */
    public boolean isLost(int brokerId) {
        return directory(brokerId).equals(ReplicaDirectories.LOST);
    }

    /** Whether a broker's replica has unrepaired damage below the high watermark. */
    public boolean isDamaged(int brokerId) {
        return !directories.isUnknown() && directory(brokerId).equals(ReplicaDirectories.DAMAGED);
    }

    /** How suitable a broker's replica is as the leader. */
    public ReplicaFitness fitness(int brokerId) {
        return directories.isUnknown() ? ReplicaFitness.FIT : ReplicaFitness.of(directory(brokerId));
    }

    public ReplicaDirectories directories() {
        return directories;
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean hasRare() {
        return rareFields != RareFields.NOTHING;
    }

    RareFields rareFields() {
        return rareFields;
    }

    /** The record that creates this partition, for a snapshot. */
    PartitionCreated toRecord(UuidValue topicId, int partition) {
        PartitionCreated.Builder record = PartitionCreated.newBuilder()
                .setTopicId(topicId)
                .setPartition(partition)
                .setLeader(leader)
                .setLeaderEpoch(leaderEpoch)
                .setPartitionEpoch(partitionEpoch)
                .setLastKnownLeader(rareFields.lastKnownLeader);
        for (int i = 0; i < replicas.size(); i++)
            record.addReplicas(replicas.get(i));
        for (int i = 0; i < isr.size(); i++)
            record.addIsr(isr.get(i));
        for (int i = 0; i < 2 * directories.size(); i++)
            record.addDirectories(directories.half(i));
        if (hasRare())
            addRare(record);
        return record.build();
    }

    private void addRare(PartitionCreated.Builder record) {
        record.addAllEligibleLeaderReplicas(rareFields.eligibleLeaderReplicas.toList())
                .addAllAddingReplicas(rareFields.addingReplicas.toList())
                .addAllRemovingReplicas(rareFields.removingReplicas.toList())
                .setAwaitsReplicas(rareFields.awaitsReplicas)
                .setUnknownFields(rareFields.unknown);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PartitionImage that && partitionEpoch == that.partitionEpoch
                && leaderEpoch == that.leaderEpoch && leader == that.leader && replicas.equals(that.replicas)
                && isr.equals(that.isr) && directories.equals(that.directories)
                && rareFields.equals(that.rareFields);
    }

    @Override
    public int hashCode() {
        return Objects.hash(replicas, isr, leader, leaderEpoch, partitionEpoch, directories, rareFields);
    }

    @Override
    public String toString() {
        String text = "leader " + leader + ", leader epoch " + leaderEpoch + ", partition epoch "
                + partitionEpoch + ", replicas " + replicas + ", isr " + isr;
        if (hasRare())
            text += ", eligible leader replicas " + rareFields.eligibleLeaderReplicas + ", last known leader "
                    + rareFields.lastKnownLeader + ", adding " + rareFields.addingReplicas + ", removing "
                    + rareFields.removingReplicas + (awaitsReplicas() ? ", awaits replicas" : "");
        return text;
    }
}

package io.tidemark.common.admin.health;

import io.tidemark.common.status.SharePartitionStatus;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A share group.
 *
 * @param state its state as the coordinator names it
 * @param members the number of its members
 * @param partitions the partitions that it has read or that its members have
 * @param lockMs for how long a member may have a record; null if unknown
 * @param maxDeliveries after how many deliveries a record is given up; null if unknown
 */
public record ObservedShareGroup(String groupId, String state, int members, List<SharedPartition> partitions,
        @Nullable Long lockMs, @Nullable Integer maxDeliveries, GivenUpRecords givenUp) {
    public ObservedShareGroup {
        partitions = List.copyOf(partitions);
    }

    /**
     * The group's progress in a partition.
     *
     * @param knownLag the number of records that the group is not done with; null if unknown
     * @param hasMember whether a member has the partition
     * @param inFlight what its leader reports; null if unknown
     */
    public record SharedPartition(String topic, int partition, @Nullable Long knownLag, boolean hasMember,
            @Nullable SharePartitionStatus inFlight) {
        long lag() {
            return knownLag == null ? 0 : knownLag;
        }

        String name() {
            return topic + "-" + partition;
        }

        /** How long a member has had a record; 0 if none has one, or if that is unknown. */
        long heldMs() {
            return inFlight == null ? 0 : inFlight.getOldestAcquisitionMs();
        }

        /** Why its dead letters cannot be written; empty if they can, or if that is unknown. */
        String letterObstacle() {
            return inFlight == null ? "" : inFlight.getDeadLetterObstacle();
        }

        boolean hasHttpReceivers() {
            return inFlight != null && inFlight.getHasHttpReceivers();
        }

        long expiredHttpRecords() {
            return inFlight == null ? 0 : inFlight.getExpiredHttpRecords();
        }

        /** The records that were delivered at least so many times, and are not done. */
        long deliveredOften(int times) {
            return inFlight == null ? 0
                    : inFlight.getDeliveriesList().stream().skip(times - 1L).mapToLong(Long::longValue).sum();
        }
    }

    /**
     * What becomes of the records that the group gives up.
     *
     * @param isDropping whether the group is set to drop them
     * @param obstacle why it cannot use the topic that it names, as a sentence; empty if it can
     * @param topics its usable dead-letter topics that exist
     */
    public record GivenUpRecords(boolean isDropping, String obstacle, List<ObservedLetters> topics) {
        long waiting() {
            return topics.stream().mapToLong(ObservedLetters::waiting).sum();
        }
    }

    /** The topics that the group needs. */
    public Set<String> topics() {
        Set<String> topics = new TreeSet<>();
        partitions.forEach(each -> topics.add(each.topic()));
        givenUp.topics().forEach(each -> topics.add(each.topic()));
        return topics;
    }

    String unknownLag() {
        return ObservedGroup.unknownLag(partitions.stream().filter(each -> each.knownLag() == null).count());
    }

    long lag() {
        return partitions.stream().mapToLong(SharedPartition::lag).sum();
    }
}

package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A group whose members commit offsets, watched for some time.
 *
 * @param state its state as the coordinator names it
 * @param isRebalancing whether it was rebalancing during all of the time
 * @param members the number of its members
 * @param partitions the partitions that it has read or that its members hold
 * @param watchedMs how long it was watched, in milliseconds
 */
public record ObservedGroup(String groupId, String state, boolean isRebalancing, int members,
        List<Progress> partitions, long watchedMs) {
    public ObservedGroup {
        partitions = List.copyOf(partitions);
    }

    /**
     * The group's progress in a partition.
     *
     * @param committed the committed offset; null if there is none
     * @param start the first offset of the log; null if it is unknown, such as without a leader
     * @param end the end offset of the log; null if it is unknown
     * @param member the member that holds the partition; null if there is none
     * @param hasMoved whether the committed offset changed while the group was watched
     * @param transaction the oldest open transaction; null if there is none
     */
    public record Progress(String topic, int partition, @Nullable Long committed, @Nullable Long start,
            @Nullable Long end, @Nullable String member, boolean hasMoved,
            @Nullable OpenTransaction transaction) {
        String name() {
            return topic + "-" + partition;
        }

        /** The number of offsets from the committed one, or else from the first, to the end; 0 if unknown. */
        long lag() {
            Long next = committed == null ? start : committed;
            return next == null || end == null ? 0 : Math.max(0, end - next);
        }
    }

    /**
     * An open transaction, at whose first record readers with {@code isolation.level=read_committed} wait.
     *
     * @param transactionalId empty if it is unknown
     * @param openMs how long it has been open, in milliseconds; null if unknown
     */
    public record OpenTransaction(long firstOffset, long producerId, String transactionalId,
            @Nullable Long openMs) {}

    public Set<String> topics() {
        Set<String> topics = new TreeSet<>();
        partitions.forEach(each -> topics.add(each.topic()));
        return topics;
    }

    /** Returns a sentence, with a space before it, about the partitions that {@link #lag} leaves out; empty for none. */
    String unknownLag() {
        return partitions.isEmpty() ? " It has no offsets, so its lag is unknown."
                : unknownLag(partitions.stream().filter(each -> each.end() == null).count());
    }

    static String unknownLag(long unknown) {
        return unknown == 0 ? "" : " Its lag in " + ConsoleText.count(unknown, "partition") + " is unknown.";
    }

    long lag() {
        return partitions.stream().mapToLong(Progress::lag).sum();
    }

    /** Says how many records wait in some partitions, which is an upper bound if one has no committed offset. */
    static String waiting(List<Progress> partitions) {
        boolean isBound = partitions.stream().anyMatch(each -> each.committed() == null && each.lag() > 0);
        return (isBound ? "up to " : "")
                + Wording.waiting(partitions.stream().mapToLong(Progress::lag).sum());
    }
}

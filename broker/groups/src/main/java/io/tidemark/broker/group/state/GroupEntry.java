package io.tidemark.broker.group.state;

import java.util.Comparator;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/**
 * The members and offsets of one group. The latest offset of a partition in the log wins unless it was aborted,
 * whenever its transaction ended: compaction keeps the same one. So a committed offset supersedes all pending ones that
 * were written before it.
 *
 * @param group of the classic protocol; null if there is none
 * @param consumers the group of the newer protocol; without any record if there is none
 * @param streams the group of a Kafka Streams application; without any record if there is none
 * @param shares the share group; without any record if there is none
 * @param pendingOffsets the pending offsets of open transactions, in the order in which they were written; one for each
 *             producer, and no list is empty
 */
record GroupEntry(@Nullable StoredGroup group, StoredConsumerGroup consumers, StoredStreamsGroup streams,
        StoredShareGroup shares,
        PSortedMap<TopicPartition, CommittedOffset> offsets,
        PSortedMap<TopicPartition, PVector<PendingOffset>> pendingOffsets) {
    private static final Comparator<TopicPartition> BY_NAME = Comparator.comparing(TopicPartition::topic)
            .thenComparingInt(TopicPartition::partition);

    static final GroupEntry NOTHING = new GroupEntry(null, StoredConsumerGroup.NOTHING,
            StoredStreamsGroup.NOTHING, StoredShareGroup.NOTHING, TreePMap.empty(BY_NAME),
            TreePMap.empty(BY_NAME));

    boolean isNothing() {
        return group == null && consumers.isNothing() && streams.isNothing() && shares.isNothing()
                && offsets.isEmpty() && pendingOffsets.isEmpty();
    }

    GroupEntry withGroup(@Nullable StoredGroup stored) {
        return new GroupEntry(stored, consumers, streams, shares, offsets, pendingOffsets);
    }

    GroupEntry with(ConsumerGroupRecord record) {
        return new GroupEntry(group, consumers.with(record), streams, shares, offsets, pendingOffsets);
    }

    GroupEntry with(StreamsGroupRecord record) {
        return new GroupEntry(group, consumers, streams.with(record), shares, offsets, pendingOffsets);
    }

    GroupEntry with(ShareGroupRecord record) {
        return new GroupEntry(group, consumers, streams, shares.with(record), offsets, pendingOffsets);
    }

    GroupEntry committed(TopicPartition partition, CommittedOffset offset) {
        return new GroupEntry(group, consumers, streams, shares, offsets.plus(partition, offset),
                pendingOffsets.minus(partition));
    }

    GroupEntry withoutOffset(TopicPartition partition) {
        return new GroupEntry(group, consumers, streams, shares, offsets.minus(partition),
                pendingOffsets.minus(partition));
    }

    /** Adds a pending offset; it replaces an earlier one of the same transaction and partition. */
    GroupEntry written(TopicPartition partition, PendingOffset offset) {
        PVector<PendingOffset> before = pendingIn(partition);
        int earlier = indexOf(offset.producerId(), before);
        return withPending(partition, (earlier < 0 ? before : before.minus(earlier)).plus(offset));
    }

    /** Commits or drops the pending offset of a producer whose transaction has ended. */
    GroupEntry endTransaction(TopicPartition partition, long producerId, boolean isCommit) {
        PVector<PendingOffset> before = pendingIn(partition);
        int at = indexOf(producerId, before);
        if (at < 0)
            return this;
        return isCommit
                ? committed(partition, before.get(at).offset()).withPending(partition,
                        before.subList(at + 1, before.size()))
                : withPending(partition, before.minus(at));
    }

    private PVector<PendingOffset> pendingIn(TopicPartition partition) {
        return Objects.requireNonNullElse(pendingOffsets.get(partition), TreePVector.empty());
    }

    private GroupEntry withPending(TopicPartition partition, PVector<PendingOffset> left) {
        return new GroupEntry(group, consumers, streams, shares, offsets,
                left.isEmpty() ? pendingOffsets.minus(partition) : pendingOffsets.plus(partition, left));
    }

    private static int indexOf(long producerId, PVector<PendingOffset> offsets) {
        for (int i = 0; i < offsets.size(); i++)
            if (offsets.get(i).producerId() == producerId)
            return i;
        return -1;
    }
}

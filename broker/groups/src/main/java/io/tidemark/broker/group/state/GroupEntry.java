package io.tidemark.broker.group.state;

import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.group.committed.PendingOffset;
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
 * @param pendingBytes the heap that the pending offsets take
 */
record GroupEntry(@Nullable StoredGroup group, StoredConsumerGroup consumers, StoredStreamsGroup streams,
        StoredShareGroup shares,
        OffsetTable offsets,
        PSortedMap<TopicPartition, PVector<PendingOffset>> pendingOffsets, long pendingBytes) {
    /** The entry, its table of offsets and its node among the groups. */
    private static final int ENTRY_BYTES = 140;

    static final GroupEntry NOTHING = new GroupEntry(null, StoredConsumerGroup.NOTHING,
            StoredStreamsGroup.NOTHING, StoredShareGroup.NOTHING, OffsetTable.EMPTY,
            TreePMap.empty(OffsetTable.BY_NAME), 0);

    boolean isNothing() {
        return group == null && consumers.isNothing() && streams.isNothing() && shares.isNothing()
                && offsets.isEmpty() && pendingOffsets.isEmpty();
    }

    @Nullable
    GroupKind kind() {
        if (!shares.isNothing())
            return GroupKind.SHARE;
        if (streams.epoch() > 0)
            return GroupKind.STREAMS;
        if (consumers.epoch() > 0)
            return GroupKind.CONSUMER;
        return isNothing() ? null : GroupKind.CLASSIC;
    }

    /** Returns the heap of the committed and pending offsets; the entry itself counts if it has any. */
    long offsetBytes(long idBytes) {
        long bytes = offsets.bytes() + pendingBytes;
        return bytes == 0 ? 0 : ENTRY_BYTES + idBytes + bytes;
    }

    GroupEntry withGroup(@Nullable StoredGroup stored) {
        return new GroupEntry(stored, consumers, streams, shares, offsets, pendingOffsets, pendingBytes);
    }

    GroupEntry with(ConsumerGroupRecord record) {
        return new GroupEntry(group, consumers.with(record), streams, shares, offsets, pendingOffsets,
                pendingBytes);
    }

    GroupEntry with(StreamsGroupRecord record) {
        return new GroupEntry(group, consumers, streams.with(record), shares, offsets, pendingOffsets,
                pendingBytes);
    }

    GroupEntry with(ShareGroupRecord record) {
        return new GroupEntry(group, consumers, streams, shares.with(record), offsets, pendingOffsets,
                pendingBytes);
    }

    GroupEntry committed(TopicPartition partition, CommittedOffset offset) {
        return with(offsets.plus(partition, offset), partition, TreePVector.empty());
    }

    GroupEntry withoutOffset(TopicPartition partition) {
        return with(offsets.minus(partition), partition, TreePVector.empty());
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
        return with(offsets, partition, left);
    }

    private GroupEntry with(OffsetTable committed, TopicPartition partition, PVector<PendingOffset> pending) {
        return new GroupEntry(group, consumers, streams, shares, committed,
                pending.isEmpty() ? pendingOffsets.minus(partition) : pendingOffsets.plus(partition, pending),
                pendingBytes + bytes(pending) - bytes(pendingIn(partition)));
    }

    private static long bytes(PVector<PendingOffset> pending) {
        return pending.isEmpty() ? 0
                : pending.stream().mapToLong(each -> PendingOffset.bytes(each.offset())).sum();
    }

    private static int indexOf(long producerId, PVector<PendingOffset> offsets) {
        for (int i = 0; i < offsets.size(); i++) {
            if (offsets.get(i).producerId() == producerId)
                return i;
        }
        return -1;
    }
}

package io.tidemark.broker.group.committed;

import io.tidemark.broker.group.budget.TextSize;
import java.util.Arrays;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of up to {@link #WIDTH} neighbouring partitions of one topic. A bit tells whether a partition has an
 * offset, and the number of bits below it is its index in the arrays. Immutable; a change copies the arrays that it
 * affects.
 */
final class OffsetBlock {
    static final int WIDTH = Integer.SIZE;

    /** An offset, its commit time and its leader epoch. */
    static final int OFFSET_BYTES = 2 * Long.BYTES + Integer.BYTES;

    /** The block, the headers of its arrays, its key and its node in the table. */
    static final int BLOCK_BYTES = 140;

    /** The object and the reference to it. */
    private static final int DETAILS_BYTES = 44;

    /** The fields that most offsets lack, or share with their block. */
    private record Details(String metadata, long expireTimestampMs, Uuid topicId, long lastCopiedOffset) {}

    private final TopicPartition first;
    private final Uuid topicId;
    private final int present;
    /** The offset and the commit time of each partition, in turns. */
    private final long[] offsetsAndTimes;
    private final int[] leaderEpochs;
    /** By the partition's distance from the first one; null if no offset has any. */
    private final @Nullable Details @Nullable [] details;
    private final int detailBytes;

    private OffsetBlock(TopicPartition first, Uuid topicId, int present, long[] offsetsAndTimes,
            int[] leaderEpochs, @Nullable Details @Nullable [] details, int detailBytes) {
        this.first = first;
        this.topicId = topicId;
        this.present = present;
        this.offsetsAndTimes = offsetsAndTimes;
        this.leaderEpochs = leaderEpochs;
        this.details = detailBytes == 0 ? null : details;
        this.detailBytes = detailBytes;
    }

    /** Returns a block without offsets. All blocks of a topic share one copy of its name. */
    static OffsetBlock empty(TopicPartition first, Uuid topicId) {
        return new OffsetBlock(new TopicPartition(first.topic().intern(), first.partition()), topicId, 0,
                new long[0], new int[0], null, 0);
    }

    /** Returns the first partition of the block that a partition belongs to. */
    static TopicPartition firstOf(TopicPartition partition) {
        return new TopicPartition(partition.topic(), partition.partition() & -WIDTH);
    }

    /** Returns the heap that an offset's metadata takes. */
    static int metadataBytes(String metadata) {
        return metadata.isEmpty() ? 0 : DETAILS_BYTES + (int) TextSize.of(metadata);
    }

    TopicPartition first() {
        return first;
    }

    /** Returns a bit for each partition that has an offset; the lowest is for the first partition. */
    int present() {
        return present;
    }

    int size() {
        return leaderEpochs.length;
    }

    long bytes() {
        return present == 0 ? 0 : BLOCK_BYTES + size() * OFFSET_BYTES + detailBytes;
    }

    boolean has(int partition) {
        return (present & bit(partition)) != 0;
    }

    /** Returns the offset of a partition that has one. */
    CommittedOffset get(int partition) {
        int at = index(partition);
        Details own = details(partition);
        return new CommittedOffset(offsetsAndTimes[2 * at], leaderEpochs[at],
                own == null ? "" : own.metadata(),
                offsetsAndTimes[2 * at + 1],
                own == null ? CommittedOffset.NO_TIMESTAMP : own.expireTimestampMs(),
                own == null ? topicId : own.topicId(),
                own == null ? CommittedOffset.NOT_ON_COPY : own.lastCopiedOffset());
    }

    OffsetBlock plus(int partition, CommittedOffset offset) {
        int at = index(partition);
        int growth = has(partition) ? 0 : 1;
        long[] values = shifted(offsetsAndTimes, 2 * at, 2 * growth);
        values[2 * at] = offset.offset();
        values[2 * at + 1] = offset.commitTimestampMs();
        int[] epochs = leaderEpochs;
        if (growth > 0 || epochs[at] != offset.leaderEpoch()) {
            epochs = shifted(leaderEpochs, at, growth);
            epochs[at] = offset.leaderEpoch();
        }
        boolean isPlain = offset.metadata().isEmpty() && offset.topicId().equals(topicId)
                && offset.expireTimestampMs() == CommittedOffset.NO_TIMESTAMP && !offset.isOnCopy();
        return with(present | bit(partition), values, epochs, partition,
                isPlain ? null
                        : new Details(offset.metadata(), offset.expireTimestampMs(), offset.topicId(),
                                offset.lastCopiedOffset()));
    }

    /** Removes the offset of a partition that has one. */
    OffsetBlock minus(int partition) {
        int next = index(partition) + 1;
        return with(present & ~bit(partition), shifted(offsetsAndTimes, 2 * next, -2),
                shifted(leaderEpochs, next, -1), partition, null);
    }

    private OffsetBlock with(int nowPresent, long[] values, int[] epochs, int partition,
            @Nullable Details own) {
        Details before = details(partition);
        @Nullable
        Details[] all = details;
        if (own != null || before != null) {
            int length = WIDTH - Integer.numberOfLeadingZeros(present | nowPresent);
            all = all == null ? new Details[length] : Arrays.copyOf(all, length);
            all[slot(partition)] = own;
        }
        return new OffsetBlock(first, topicId, nowPresent, values, epochs, all,
                detailBytes + bytes(own) - bytes(before));
    }

    private @Nullable Details details(int partition) {
        return details == null || slot(partition) >= details.length ? null : details[slot(partition)];
    }

    private static int bytes(@Nullable Details details) {
        return details == null ? 0 : Math.max(DETAILS_BYTES, metadataBytes(details.metadata()));
    }

    private static int slot(int partition) {
        return partition & WIDTH - 1;
    }

    private static int bit(int partition) {
        return 1 << slot(partition);
    }

    private int index(int partition) {
        return Integer.bitCount(present & bit(partition) - 1);
    }

    /** Returns a copy in which the elements from an index on have moved by a distance. */
    private static long[] shifted(long[] array, int from, int distance) {
        long[] copy = Arrays.copyOf(array, array.length + distance);
        if (distance != 0)
            System.arraycopy(array, from, copy, from + distance, array.length - from);
        return copy;
    }

    private static int[] shifted(int[] array, int from, int distance) {
        int[] copy = Arrays.copyOf(array, array.length + distance);
        if (distance != 0)
            System.arraycopy(array, from, copy, from + distance, array.length - from);
        return copy;
    }
}

package io.tidemark.broker.group.committed;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The committed offsets of one group, sorted by topic and partition. Immutable; a change copies one {@link OffsetBlock}
 * and the path to it.
 */
public final class OffsetTable extends AbstractMap<TopicPartition, CommittedOffset> {
    public static final Comparator<TopicPartition> BY_NAME = Comparator.comparing(TopicPartition::topic)
            .thenComparingInt(TopicPartition::partition);

    public static final OffsetTable EMPTY = new OffsetTable(TreePMap.empty(BY_NAME), 0, 0);

    /** By their first partitions; none is empty. */
    private final PSortedMap<TopicPartition, OffsetBlock> blocks;
    private final int size;
    private final long bytes;

    private OffsetTable(PSortedMap<TopicPartition, OffsetBlock> blocks, int size, long bytes) {
        this.blocks = blocks;
        this.size = size;
        this.bytes = bytes;
    }

    /** Returns the heap that an offset's metadata takes. */
    public static long metadataBytes(String metadata) {
        return OffsetBlock.metadataBytes(metadata);
    }

    /** Returns about how much heap further offsets of one topic take, without their metadata. */
    public static long bytesOfNew(int offsets) {
        return (long) Math.ceilDiv(offsets, OffsetBlock.WIDTH) * OffsetBlock.BLOCK_BYTES
                + (long) offsets * OffsetBlock.OFFSET_BYTES;
    }

    /** Returns the heap that the offsets take. */
    public long bytes() {
        return bytes;
    }

    public OffsetTable plus(TopicPartition partition, CommittedOffset offset) {
        TopicPartition first = OffsetBlock.firstOf(partition);
        OffsetBlock known = blocks.get(first);
        OffsetBlock before = known != null ? known : OffsetBlock.empty(first, offset.topicId());
        return with(before, before.plus(partition.partition(), offset));
    }

    public OffsetTable minus(TopicPartition partition) {
        OffsetBlock before = blockWith(partition);
        return before == null ? this : with(before, before.minus(partition.partition()));
    }

    private OffsetTable with(OffsetBlock before, OffsetBlock after) {
        return new OffsetTable(
                after.size() == 0 ? blocks.minus(after.first()) : blocks.plus(after.first(), after),
                size + after.size() - before.size(), bytes + after.bytes() - before.bytes());
    }

    private @Nullable OffsetBlock blockWith(TopicPartition partition) {
        OffsetBlock block = blocks.get(OffsetBlock.firstOf(partition));
        return block != null && block.has(partition.partition()) ? block : null;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return key instanceof TopicPartition partition && blockWith(partition) != null;
    }

    @Override
    public @Nullable CommittedOffset get(@Nullable Object key) {
        if (!(key instanceof TopicPartition partition))
            return null;
        OffsetBlock block = blockWith(partition);
        return block == null ? null : block.get(partition.partition());
    }

    /** Returns the offsets of some topics, without reading those of the others. */
    public Iterable<Map.Entry<TopicPartition, CommittedOffset>> ofTopics(Predicate<String> isWanted) {
        return () -> new Entries(
                blocks.values().stream().filter(each -> isWanted.test(each.first().topic())).iterator());
    }

    @Override
    public Set<Map.Entry<TopicPartition, CommittedOffset>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<TopicPartition, CommittedOffset>> iterator() {
                return new Entries(blocks.values().iterator());
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    private static final class Entries implements Iterator<Map.Entry<TopicPartition, CommittedOffset>> {
        private final Iterator<OffsetBlock> blocks;
        private @Nullable OffsetBlock block;
        /** The bits of the block's partitions that have not been returned yet. */
        private int left;

        Entries(Iterator<OffsetBlock> blocks) {
            this.blocks = blocks;
        }

        @Override
        public boolean hasNext() {
            return left != 0 || blocks.hasNext();
        }

        @Override
        public Map.Entry<TopicPartition, CommittedOffset> next() {
            if (!hasNext())
                throw new NoSuchElementException();
            if (left == 0) {
                block = blocks.next();
                left = block.present();
            }
            OffsetBlock current = Objects.requireNonNull(block);
            int partition = current.first().partition() + Integer.numberOfTrailingZeros(left);
            left &= left - 1;
            return Map.entry(new TopicPartition(current.first().topic(), partition), current.get(partition));
        }
    }
}

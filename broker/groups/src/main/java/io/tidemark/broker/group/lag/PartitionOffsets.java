package io.tidemark.broker.group.lag;

import java.util.NavigableSet;
import java.util.TreeSet;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The offsets that groups have committed in a partition, and its ends. Owned by the thread of the metrics. */
final class PartitionOffsets {
    private final TopicIdPartition partition;
    private final String number;
    private final NavigableSet<Long> offsets = new TreeSet<>();
    private @Nullable PartitionEnds ends;

    PartitionOffsets(TopicIdPartition partition) {
        this.partition = partition;
        number = Integer.toString(partition.partition());
    }

    TopicIdPartition partition() {
        return partition;
    }

    TopicPartition key() {
        return partition.topicPartition();
    }

    /** The partition's number as a label. */
    String number() {
        return number;
    }

    /** The different offsets. */
    NavigableSet<Long> offsets() {
        return offsets;
    }

    /** Makes sure that there is an offset, since the leader can only be asked for the ends with one. */
    void requireEnds() {
        if (offsets.isEmpty())
            offsets.add(0L);
    }

    /** Returns the ends; null while they are not known. */
    @Nullable
    PartitionEnds ends() {
        return ends;
    }

    void setEnds(@Nullable PartitionEnds known) {
        ends = known;
    }
}

package io.tidemark.common.admin.groups;

import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * How far a group has read a partition. What is empty is unknown.
 *
 * @param isStored false if the group holds the partition and has stored no offset in it. Only its member knows where it
 *     began, so the offset is the start of the log, and lag and age are upper bounds
 * @param behindMs the age of the next record; 0 without a lag
 */
public record ReadPosition(TopicPartition partition, long offset, boolean isStored, Optional<Long> end,
        Optional<Long> lag, Optional<Long> behindMs) {
    /**
     * Returns a position without an age. Each argument is null if it is unknown.
     *
     * @param stored the group's offset; null if it has none
     * @param lag counts from the stored offset
     */
    public static ReadPosition of(TopicPartition partition, @Nullable Long stored, @Nullable Long logStart,
            @Nullable Long end, @Nullable Long lag) {
        Optional<Long> knownEnd = Optional.ofNullable(end);
        if (stored != null)
            return new ReadPosition(partition, stored, true, knownEnd, Optional.ofNullable(lag),
                    Optional.empty());
        Optional<Long> start = Optional.ofNullable(logStart);
        return new ReadPosition(partition, start.orElse(0L), false, knownEnd,
                start.flatMap(first -> knownEnd.map(last -> Math.max(0, last - first))), Optional.empty());
    }

    /** Returns the part of the lag that is only an upper bound. */
    public long uncommittedLag() {
        return isStored ? 0 : lag.orElse(0L);
    }

    /** Returns the words that go before the lag or the age. */
    public String qualifier() {
        return uncommittedLag() > 0 ? "up to " : "";
    }
}

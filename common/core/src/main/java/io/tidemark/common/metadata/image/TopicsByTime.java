package io.tidemark.common.metadata.image;

import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.pcollections.TreePSet;

/** Topic ids in the order of a time, and those of the same time in their own order. Immutable. */
record TopicsByTime(TreePSet<DatedTopic> entries) {
    static final TopicsByTime EMPTY = new TopicsByTime(TreePSet.empty());

    record DatedTopic(long atMs, Uuid id) implements Comparable<DatedTopic> {
        @Override
        public int compareTo(DatedTopic other) {
            return atMs == other.atMs ? id.compareTo(other.id) : Long.compare(atMs, other.atMs);
        }
    }

    TopicsByTime plus(long atMs, Uuid id) {
        return new TopicsByTime(entries.plus(new DatedTopic(atMs, id)));
    }

    TopicsByTime minus(long atMs, Uuid id) {
        return new TopicsByTime(entries.minus(new DatedTopic(atMs, id)));
    }

    Uuid first() {
        return entries.first().id();
    }

    Stream<Uuid> stream() {
        return entries.stream().map(DatedTopic::id);
    }
}

package io.tidemark.common.metadata.image;

import com.carrotsearch.hppc.IntIntHashMap;
import java.util.Collection;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** How many replicas each broker has. Derived from the topics, and kept current with their deltas. Immutable. */
final class ReplicaCounts {
    static final ReplicaCounts NONE = new ReplicaCounts(new IntIntHashMap(0));

    private final IntIntHashMap byBroker;

    private ReplicaCounts(IntIntHashMap byBroker) {
        this.byBroker = byBroker;
    }

    int of(int brokerId) {
        return byBroker.get(brokerId);
    }

    IntStream brokers() {
        return IntStream.of(byBroker.keys().toArray());
    }

    /** Returns the counts after some changes. Takes time with their size and the number of brokers. */
    ReplicaCounts after(Collection<TopicDelta> deltas) {
        if (deltas.isEmpty())
            return this;
        IntIntHashMap counts = byBroker.clone();
        for (TopicDelta delta : deltas) {
            TopicImage before = delta.before();
            if (before != null && delta.isDeleted())
                before.partitions().forEach(each -> add(counts, each, -1));
            delta.changedPartitions().forEach(number -> {
                add(counts, delta.after(number), 1);
                add(counts, delta.before(number), -1);
            });
        }
        return new ReplicaCounts(counts);
    }

    private static void add(IntIntHashMap counts, @Nullable PartitionImage partition, int change) {
        if (partition == null)
            return;
        for (int i = 0; i < partition.replicas().size(); i++) {
            if (counts.addTo(partition.replicas().get(i), change) == 0)
                counts.remove(partition.replicas().get(i));
        }
    }
}

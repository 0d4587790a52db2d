package io.tidemark.common.metadata.image;

import com.carrotsearch.hppc.IntIntHashMap;
import java.util.Collection;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How many partitions are in the states that the controller looks for, so that it walks all partitions only if there
 * is something to find. Derived from the topics, and kept current with their deltas. Immutable.
 */
public final class PartitionTotals {
    static final PartitionTotals NONE = new PartitionTotals();

    // Only after() changes these, before an image publishes the counts through a final field.
    private final Tally replicas;
    private final Tally preferred;
    private final Tally ledByOthers;

    private int leaderless;
    private int reassigning;
    private int awaitingReplicas;
    private int awaitingPreferredLeader;

    private PartitionTotals() {
        replicas = new Tally(new IntIntHashMap(0));
        preferred = new Tally(new IntIntHashMap(0));
        ledByOthers = new Tally(new IntIntHashMap(0));
    }

    private PartitionTotals(PartitionTotals before) {
        replicas = new Tally(before.replicas.byBroker);
        preferred = new Tally(before.preferred.byBroker);
        ledByOthers = new Tally(before.ledByOthers.byBroker);
        leaderless = before.leaderless;
        reassigning = before.reassigning;
        awaitingReplicas = before.awaitingReplicas;
        awaitingPreferredLeader = before.awaitingPreferredLeader;
    }

    int replicas(int brokerId) {
        return replicas.byBroker.get(brokerId);
    }

    IntStream brokersWithReplicas() {
        return IntStream.of(replicas.byBroker.keys().toArray());
    }

    /** The partitions whose preferred leader is this broker. */
    public int preferring(int brokerId) {
        return preferred.byBroker.get(brokerId);
    }

    /** Those of them that it does not lead. */
    public int notLedBy(int preferredLeader) {
        return ledByOthers.byBroker.get(preferredLeader);
    }

    /** The partitions that have a leader other than the preferred one. */
    public int withOtherLeader() {
        return IntStream.of(ledByOthers.byBroker.values().toArray()).sum() - leaderless;
    }

    /** The partitions whose preferred leader is in the ISR, but does not lead. */
    public int awaitingPreferredLeader() {
        return awaitingPreferredLeader;
    }

    public int leaderless() {
        return leaderless;
    }

    public int reassigning() {
        return reassigning;
    }

    public int awaitingReplicas() {
        return awaitingReplicas;
    }

    /** Returns the counts after some changes. Takes time with their size and the number of brokers. */
    PartitionTotals after(Collection<TopicDelta> deltas) {
        if (deltas.isEmpty())
            return this;
        PartitionTotals counts = new PartitionTotals(this);
        for (TopicDelta delta : deltas) {
            TopicImage before = delta.before();
            if (before != null && delta.isDeleted())
                before.partitions().forEach(each -> counts.replace(each, null));
            delta.changedPartitions()
                    .forEach(number -> counts.replace(delta.before(number), delta.after(number)));
        }
        return counts;
    }

    private void replace(@Nullable PartitionImage was, @Nullable PartitionImage now) {
        boolean hasMoved = was == null || now == null || !was.replicas().equals(now.replicas());
        if (was != null)
            count(was, hasMoved, -1);
        if (now != null)
            count(now, hasMoved, 1);
    }

    private void count(PartitionImage partition, boolean hasMoved, int change) {
        int first = partition.preferredLeader();
        if (hasMoved) {
            preferred.add(first, change);
            for (int i = 0; i < partition.replicas().size(); i++)
                replicas.add(partition.replicas().get(i), change);
        }
        if (partition.leader() != first) {
            ledByOthers.add(first, change);
            leaderless += partition.hasLeader() ? 0 : change;
            awaitingPreferredLeader += partition.isr().contains(first) ? change : 0;
        }
        reassigning += partition.isReassigning() ? change : 0;
        awaitingReplicas += partition.awaitsReplicas() ? change : 0;
    }

    /** A count for each broker, which copies its map before the first change. */
    private static final class Tally {
        private IntIntHashMap byBroker;
        private boolean isCopy;

        Tally(IntIntHashMap shared) {
            byBroker = shared;
        }

        void add(int brokerId, int change) {
            if (!isCopy)
                byBroker = byBroker.clone();
            isCopy = true;
            if (byBroker.addTo(brokerId, change) == 0)
                byBroker.remove(brokerId);
        }
    }
}

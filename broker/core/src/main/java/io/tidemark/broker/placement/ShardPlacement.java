package io.tidemark.broker.placement;

import io.tidemark.broker.placement.TopicLayout.LeaderGroup;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * The shard of each replica. A partition's name keeps its shard until that shard has released the replica, so no two
 * shards ever use the same log. {@link #shardOf} is safe on any thread; the rest is owned by the shard that applies the
 * metadata. Bounded by the number of replicas.
 */
public final class ShardPlacement {

    /** A shard is crowded if it has this many times the mean number of a leader's partitions. */
    private static final double CROWDED_RATIO = 1.125;
    /** A shard is busy if it uses this much more of a core than the mean. */
    private static final double BUSY_MARGIN = 0.2;

    private sealed interface Place {

        int shard();

        record Assigned(int shard, int leader) implements Place {}

        /** @param removal tells this removal of the name from later ones */
        record Leaving(int shard, long removal) implements Place {}
    }

    private final int brokerId;
    private final int shards;
    private final IntToDoubleFunction utilization;
    private final Map<TopicPartition, Place> places = new ConcurrentHashMap<>();
    /** For each preferred leader, how many of its partitions each shard has. */
    private final Map<Integer, int[]> countsByLeader = new HashMap<>();
    private long removals;

    /** @param utilization returns the part of a core that a shard uses, by its index */
    public ShardPlacement(int brokerId, int shards, IntToDoubleFunction utilization) {
        this.brokerId = brokerId;
        this.shards = shards;
        this.utilization = utilization;
    }

    /** Returns the index of a replica's shard. For any other partition it is one that will refuse the request. */
    public int shardOf(TopicPartition partition) {
        if (shards == 1)
            return 0;
        Place place = places.get(partition);
        return place == null ? Math.floorMod(partition.hashCode(), shards) : place.shard();
    }

    /** Places this broker's replicas of a topic that have no shard yet. */
    public void add(TopicImage topic) {
        if (shards > 1)
            TopicLayout.of(topic, shards).forEach(group -> add(topic, group));
    }

    private void add(TopicImage topic, LeaderGroup group) {
        int[] ofGroup = new int[shards];
        for (int number : group.partitions()) {
            if (places.get(new TopicPartition(topic.name(), number)) instanceof Place.Assigned placed)
                ofGroup[placed.shard()]++;
        }
        for (int rank = 0; rank < group.partitions().size(); rank++) {
            TopicPartition partition = new TopicPartition(topic.name(), group.partitions().get(rank));
            Place before = places.get(partition);
            if (before instanceof Place.Assigned
                    || !topic.partitions().get(partition.partition()).replicas().contains(brokerId))
                continue;
            int shard = before == null ? choose(group, rank, ofGroup) : before.shard();
            places.put(partition, new Place.Assigned(shard, group.leader()));
            ofGroup[shard]++;
            countsOf(group.leader())[shard]++;
        }
    }

    /**
     * Returns the first suitable shard from the partition's home on. A topic's partitions tend to have equal loads, so
     * spreading them comes first, and only leftovers avoid shards that other topics use.
     */
    private int choose(LeaderGroup group, int rank, int[] ofGroup) {
        IntPredicate hasRoom = shard -> ofGroup[shard] < group.maxPerShard();
        int choice = search(group.homeOf(rank), hasRoom);
        if (!group.isLeftover(rank))
            return choice;
        IntPredicate hasTime = hasRoom.and(busy().negate());
        return search(search(choice, hasTime), hasTime.and(crowded(group.leader()).negate()));
    }

    /** Returns the first shard from {@code start} on that is suitable, or {@code start} if none is. */
    private int search(int start, IntPredicate isSuitable) {
        for (int step = 0; step < shards; step++) {
            if (isSuitable.test((start + step) % shards))
                return (start + step) % shards;
        }
        return start;
    }

    private IntPredicate busy() {
        double mean = IntStream.range(0, shards).mapToDouble(utilization).sum() / shards;
        return shard -> utilization.applyAsDouble(shard) > mean + BUSY_MARGIN;
    }

    private IntPredicate crowded(int leader) {
        int[] counts = countsOf(leader);
        double mean = (double) Arrays.stream(counts).sum() / shards;
        return shard -> counts[shard] > mean * CROWDED_RATIO;
    }

    private int[] countsOf(int leader) {
        return countsByLeader.computeIfAbsent(leader, _ -> new int[shards]);
    }

    /**
     * Begins to remove a replica that the metadata has taken from this broker.
     *
     * @return frees the name unless it was added again; to be run, on any thread, once its shard has released it
     */
    public Runnable remove(TopicPartition partition) {
        if (!(places.get(partition) instanceof Place.Assigned(int shard, int leader)))
            return () -> {};
        int[] counts = countsOf(leader);
        counts[shard]--;
        if (Arrays.stream(counts).sum() == 0)
            countsByLeader.remove(leader);
        Place leaving = new Place.Leaving(shard, ++removals);
        places.put(partition, leaving);
        return () -> places.remove(partition, leaving);
    }

    int size() {
        return places.size();
    }
}

package io.tidemark.broker.placement;

import io.tidemark.common.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Deals a topic's partitions to the shards in turns, those of one preferred leader after those of the other. So the
 * shards get equal parts of what each broker leads, and of the whole topic.
 *
 * <pre>
 *   preferred leader   1  1  1 | 2  2  2 | 3  3  3
 *   partition          0  3  6 | 1  4  7 | 2  5  8
 *   home, of 4 shards  0  1  2 | 3  0  1 | 2  3  0
 * </pre>
 */
final class TopicLayout {

    /** The golden ratio's fraction of 2^32, whose multiples spread the hashes of similar names. */
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    /**
     * The partitions of a topic that have the same preferred leader, in ascending order.
     *
     * @param firstTurn the same for any number of shards, so that a shard of a broker with 8 replicates with only two of
     *     a broker with 16
     */
    record LeaderGroup(int leader, List<Integer> partitions, int firstTurn, int shards) {

        int homeOf(int rank) {
            return (firstTurn + rank) % shards;
        }

        /** Returns whether a partition is left over after each shard has got equally many. */
        boolean isLeftover(int rank) {
            return rank >= partitions.size() - partitions.size() % shards;
        }

        int maxPerShard() {
            return Math.ceilDiv(partitions.size(), shards);
        }
    }

    private TopicLayout() {}

    static List<LeaderGroup> of(TopicImage topic, int shards) {
        Map<Integer, List<Integer>> byLeader = new TreeMap<>();
        for (int number = 0; number < topic.partitions().size(); number++)
            byLeader.computeIfAbsent(topic.partitions().get(number).replicas().get(0), _ -> new ArrayList<>())
                    .add(number);
        List<LeaderGroup> groups = new ArrayList<>();
        int turn = (topic.name().hashCode() * GOLDEN_RATIO) >>> Short.SIZE;
        for (Map.Entry<Integer, List<Integer>> each : byLeader.entrySet()) {
            groups.add(new LeaderGroup(each.getKey(), each.getValue(), turn, shards));
            turn += each.getValue().size();
        }
        return groups;
    }
}

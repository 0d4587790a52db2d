package io.tidemark.broker.replica;

import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.replication.throttle.Throttled;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The partitions of one topic that are throttled on one broker (KIP-73). They are configured as a list of
 * {@code PARTITION:BROKER}, or {@code *} for all. Immutable.
 */
record TopicThrottle(Listed leaders, Listed followers) {
    /** Either all partitions or a set of them. */
    record Listed(boolean all, Set<Integer> partitions) {
        private static final Listed NONE = new Listed(false, Set.of());

        static Listed of(TopicConfig topic, ConfigKey<List<String>> key, int brokerId) {
            List<String> items = topic.get(key);
            if (items.isEmpty())
                return NONE;
            Set<Integer> partitions = new HashSet<>();
            for (String item : items) {
                int colon = item.indexOf(':');
                if (colon > 0 && Integer.parseInt(item, colon + 1, item.length(), 10) == brokerId)
                    partitions.add(Integer.parseInt(item, 0, colon, 10));
            }
            return new Listed(items.contains("*"), partitions);
        }

        boolean contains(int partition) {
            return all || partitions.contains(partition);
        }
    }

    static TopicThrottle of(TopicConfig topic, int brokerId) {
        return new TopicThrottle(
                Listed.of(topic, TopicKeys.LEADER_REPLICATION_THROTTLED_REPLICAS, brokerId),
                Listed.of(topic, TopicKeys.FOLLOWER_REPLICATION_THROTTLED_REPLICAS, brokerId));
    }

    Throttled of(int partition) {
        return new Throttled(leaders.contains(partition), followers.contains(partition));
    }
}

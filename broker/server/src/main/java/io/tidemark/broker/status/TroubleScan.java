package io.tidemark.broker.status;

import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * Looks for partitions without a leader or with a replica out of sync. A job that its owner steps until it is done, so
 * that a cluster with a million partitions does not keep a shard from its other work. Owned by one thread.
 */
final class TroubleScan {
    /** How many partitions one step looks at. */
    static final int SLICE = 10_000;

    private final PartitionTrouble trouble;
    private final Iterator<TopicImage> topics;
    private final int limit;
    private final List<TopicIdPartition> leaderless = new ArrayList<>();
    private final List<TopicIdPartition> outOfSync = new ArrayList<>();
    private @Nullable TopicImage topic;
    private int nextPartition;
    private int count;

    /** @param limit the maximum number of partitions that {@link #found} returns */
    TroubleScan(PartitionTrouble trouble, Iterator<TopicImage> topics, int limit) {
        this.trouble = trouble;
        this.topics = topics;
        this.limit = limit;
    }

    PartitionTrouble trouble() {
        return trouble;
    }

    /** Looks at the next partitions, and returns whether that were the last ones. */
    boolean step() {
        for (int looked = 0; looked < SLICE; looked++) {
            TopicImage current = nextTopic();
            if (current == null)
                return true;
            look(current, nextPartition++);
        }
        return false;
    }

    /** Returns the topic of the next partition; null after the last one. */
    private @Nullable TopicImage nextTopic() {
        while (topic == null || nextPartition >= topic.partitions().size()) {
            if (!topics.hasNext())
                return null;
            topic = topics.next();
            nextPartition = 0;
        }
        return topic;
    }

    private void look(TopicImage current, int number) {
        PartitionImage partition = current.partitions().get(number);
        if (trouble.isWell(partition))
            return;
        count++;
        List<TopicIdPartition> like = trouble.isLeaderless(partition) ? leaderless : outOfSync;
        if (like.size() < limit)
            like.add(new TopicIdPartition(current.id(), number, current.name()));
    }

    /** Returns the partitions in trouble up to the limit, those without a leader first. */
    List<TopicIdPartition> found() {
        List<TopicIdPartition> all = new ArrayList<>(leaderless);
        all.addAll(outOfSync.subList(0, Math.min(outOfSync.size(), limit - leaderless.size())));
        return all;
    }

    /** Returns the number of all partitions in trouble. */
    int count() {
        return count;
    }
}

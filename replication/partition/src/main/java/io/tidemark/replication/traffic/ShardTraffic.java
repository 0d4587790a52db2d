package io.tidemark.replication.traffic;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** The counts of all topics that have or had partitions on one shard. Owned by the shard. */
public final class ShardTraffic {
    private final Map<Uuid, TopicTraffic> topics = new HashMap<>();

    /** The sum of deleted topics, so that the sum of all never falls. */
    private final TopicTraffic deleted = new TopicTraffic("");

    private long isrShrinks;
    private long isrExpansions;

    /** Returns the counts of a partition's topic. */
    public TopicTraffic of(TopicIdPartition partition) {
        return topics.computeIfAbsent(partition.topicId(), _ -> new TopicTraffic(partition.topic()));
    }

    /** Returns the counts of all topics that were not forgotten. */
    public Collection<TopicTraffic> topics() {
        return Collections.unmodifiableCollection(topics.values());
    }

    /** Returns the topics that have accepted writes with acks 0 or 1 since a time of the monotonic clock. */
    public List<Uuid> withWeakAcksSince(long sinceMs) {
        return topics.entrySet().stream().filter(each -> each.getValue().hasWeakAcksSince(sinceMs))
                .map(Map.Entry::getKey).toList();
    }

    /** Returns the sum of the topics that were forgotten. */
    public TopicTraffic deleted() {
        return deleted;
    }

    /** Forgets deleted topics. */
    public void forget(Predicate<Uuid> isDeleted) {
        for (Iterator<Map.Entry<Uuid, TopicTraffic>> each = topics.entrySet().iterator(); each.hasNext();) {
            Map.Entry<Uuid, TopicTraffic> topic = each.next();
            if (isDeleted.test(topic.getKey())) {
                deleted.add(topic.getValue());
                each.remove();
            }
        }
    }

    /** Forgets a deleted topic. */
    public void forget(Uuid topicId) {
        TopicTraffic gone = topics.remove(topicId);
        if (gone != null)
            deleted.add(gone);
    }

    /** Counts a change of the ISR of a partition that this broker leads. */
    public void isrChanged(int sizeBefore, int sizeAfter) {
        if (sizeAfter < sizeBefore)
            isrShrinks++;
        else if (sizeAfter > sizeBefore)
            isrExpansions++;
    }

    public long isrShrinks() {
        return isrShrinks;
    }

    public long isrExpansions() {
        return isrExpansions;
    }
}

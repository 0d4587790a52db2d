package io.tidemark.broker.repair;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The brokers that may have an intact copy of a partition's records, in the order in which they are asked: the leader,
 * the other members of the ISR, and the other replicas.
 *
 * @param live the brokers to ask
 * @param isComplete whether {@code live} contains all replicas that may have a copy
 */
record CopySources(List<Integer> live, boolean isComplete) {
    /** The most brokers that are asked for one request. */
    static final int MAX_SOURCES = 5;

    /** @param excluded the brokers whose copies were of no use */
    static CopySources of(ClusterImage image, TopicIdPartition id, int self, Set<Integer> excluded) {
        PartitionImage partition = image.topics().partition(id.topicId(), id.partition());
        if (partition == null)
            return new CopySources(List.of(), false);
        Set<Integer> ordered = new LinkedHashSet<>();
        if (partition.hasLeader())
            ordered.add(partition.leader());
        ordered.addAll(partition.isr().toList());
        ordered.addAll(partition.replicas().toList());
        ordered.remove(self);
        ordered.removeAll(excluded);
        List<Integer> live = new ArrayList<>();
        for (int each : ordered) {
            BrokerImage broker = image.brokers().broker(each);
            if (live.size() < MAX_SOURCES && broker != null && !broker.isFenced())
                live.add(each);
        }
        return new CopySources(live, live.size() == ordered.size());
    }
}

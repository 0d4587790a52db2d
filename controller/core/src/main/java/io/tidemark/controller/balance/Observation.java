package io.tidemark.controller.balance;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * What a step of the automatic balance is decided on. Immutable.
 *
 * @param image all committed metadata
 * @param loads what the brokers have reported, by their ids
 * @param cordoned the brokers that get no new replicas
 */
record Observation(long nowNanos, ClusterImage image, Map<Integer, BrokerLoad> loads,
        BalanceSettings settings, Set<Integer> cordoned) {
    Observation {
        loads = Map.copyOf(loads);
    }

    /** Returns the brokers that can lead now. */
    List<Integer> running() {
        return image.brokers().all().stream().filter(BrokerImage::canLead).map(BrokerImage::id).toList();
    }

    boolean isRunning(int brokerId) {
        BrokerImage broker = image.brokers().broker(brokerId);
        return broker != null && broker.canLead();
    }

    boolean takesReplicas(int brokerId) {
        return isRunning(brokerId) && !cordoned.contains(brokerId);
    }

    /** Returns a partition; null if it was deleted. */
    @Nullable
    PartitionImage partition(TopicIdPartition id) {
        return image.topics().partition(id.topicId(), id.partition());
    }
}

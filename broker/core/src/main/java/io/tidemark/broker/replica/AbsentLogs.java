package io.tidemark.broker.replica;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.replication.directory.LogStore;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the partitions that a starting broker could be elected for, although their logs went with a log directory that
 * was replaced, emptied or removed. The controllers cannot tell: they seldom know the directory of a replica. While
 * all directories list their logs, a partition without one was created as the broker went down, and has no records.
 * While a directory is offline, it may have any absent log, so those replicas stay offline instead. Stateless; does not block.
 */
final class AbsentLogs {
    private static final Logger LOG = LoggerFactory.getLogger(AbsentLogs.class);

    private AbsentLogs() {}

    /**
     * Adds those partitions to the store's lost logs, before empty logs are created for them.
     *
     * @param image the first one with the registration of this process
     */
    static void addToLost(LogStore store, ClusterImage image, int brokerId) {
        boolean isListed = store.listsItsLogs();
        boolean hasAllWrites = store.hasAllWrites();
        List<TopicPartition> absent = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            for (int number = 0; number < topic.partitions().size(); number++) {
                PartitionImage partition = topic.partitions().get(number);
                TopicPartition name = new TopicPartition(topic.name(), number);
                if (!partition.replicas().contains(brokerId) || store.directoryOf(name) != null)
                    continue;
                // The log of an undeleted topic may still have another name; KeptReplicas looks for it.
                if (KeptReplicas.wasDeleted(image, topic.id(), number))
                    continue;
                if (store.presumeOffline(new TopicIdPartition(topic.id(), name))
                        || !partition.isLeaderCandidate(brokerId))
                    continue;
                // A broker that has lost no writes stays eligible, unless the controllers miss one of its directories.
                boolean lacksDirectory = hasAllWrites && !partition.isr().contains(brokerId)
                        && !partition.eligibleLeaderReplicas().contains(brokerId);
                if (!isListed || lacksDirectory)
                    absent.add(name);
            }
        }
        absent.forEach(store::addLostLog);
        if (!absent.isEmpty())
            LOG.error(
                    "The log of {} is missing ({} in all): a log directory was replaced, emptied or removed",
                    absent.getFirst(), absent.size());
    }
}

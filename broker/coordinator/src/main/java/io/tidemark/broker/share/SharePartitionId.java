package io.tidemark.broker.share;

import org.apache.kafka.common.Uuid;

/** What one share group has of one partition: a share partition. */
public record SharePartitionId(String groupId, Uuid topicId, int partition) {
    /** Returns the key by which FindCoordinator and the state topic know it. */
    public String coordinatorKey() {
        return groupId + ":" + topicId + ":" + partition;
    }

    @Override
    public String toString() {
        return coordinatorKey();
    }
}

package io.tidemark.broker.mirror.copy;

import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * A read-only partition that this broker leads.
 *
 * @param id its id in this cluster
 * @param sourceTopicId zero if the source has no topic ids
 * @param followsDeletes whether its first records are deleted when the source deletes them
 * @param countsAsCompacted whether the metadata marks the topic as compacted, whatever its cleanup policy
 */
record CopyAssignment(TopicIdPartition id, int leaderEpoch, Uuid sourceTopicId, boolean followsDeletes,
        boolean countsAsCompacted) {}

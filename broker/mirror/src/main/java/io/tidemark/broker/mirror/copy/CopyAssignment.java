package io.tidemark.broker.mirror.copy;

import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * A read-only partition that this broker leads.
 *
 * @param id its id in this cluster
 * @param sourceTopicId zero if the source has no topic ids
 * @param followsDeletes whether its first records are deleted when the source deletes them
 * @param tombstoneHorizonMs before which time earlier configs may have removed tombstones; 0 if none has compacted it
 */
record CopyAssignment(TopicIdPartition id, int leaderEpoch, Uuid sourceTopicId, boolean followsDeletes,
        long tombstoneHorizonMs) {}

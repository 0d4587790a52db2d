package io.tidemark.broker.replica;

import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.throttle.Throttled;
import org.apache.kafka.common.TopicIdPartition;

/**
 * A partition that the metadata assigns to this broker, with its configuration.
 *
 * @param partition the partition's id
 * @param originalName the name of its topic in remote storage
 * @param registration its leader, ISR and epochs
 * @param config the configuration of its log
 * @param minInsyncReplicas {@code min.insync.replicas}, at least 1
 * @param throttled whether its replication is throttled
 */
record AssignedPartition(TopicIdPartition partition, String originalName, PartitionRegistration registration,
        LogConfig config,
        int minInsyncReplicas, Throttled throttled) {}

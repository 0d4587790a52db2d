package io.tidemark.common.admin.groups;

import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * How far a group has read a partition. What is empty is unknown.
 *
 * @param behindMs the age of the next record; 0 without a lag
 */
public record ReadPosition(TopicPartition partition, long offset, Optional<Long> end, Optional<Long> lag,
        Optional<Long> behindMs) {}

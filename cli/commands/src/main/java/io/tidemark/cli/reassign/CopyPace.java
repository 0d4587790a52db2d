package io.tidemark.cli.reassign;

import io.tidemark.common.admin.CommandException;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Decides how fast replicas are copied while a plan is carried out. */
public interface CopyPace {
    /** The limit of each broker in bytes per second. */
    long bytesPerSecond();

    /**
     * Takes note of an observation, after which the limit may be another one.
     *
     * @param partitions the partitions of all topics of which some partition is moving
     * @param copiedPerSecond how many bytes are copied in a second now
     */
    void observe(Map<TopicPartition, TopicPartitionInfo> partitions, long copiedPerSecond)
            throws CommandException;
}

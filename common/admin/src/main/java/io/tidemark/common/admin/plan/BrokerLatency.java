package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Measures how quickly brokers answer. */
@FunctionalInterface
public interface BrokerLatency {
    /**
     * Asks the leaders of some partitions, and returns the nanoseconds until all have answered; empty if one of them
     * cannot answer now.
     */
    OptionalLong measure(Map<TopicPartition, TopicPartitionInfo> partitions) throws CommandException;
}

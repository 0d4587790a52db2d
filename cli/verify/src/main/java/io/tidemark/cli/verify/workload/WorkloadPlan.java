package io.tidemark.cli.verify.workload;

import java.util.List;

/**
 * What the clients of a process are to do.
 *
 * @param topics the topics to write and read
 * @param prefix with what the names of all groups, transactional ids and new topics begin
 * @param process names the process within the run; a process that replaces it has the same name, and so the same
 *     transactional ids
 * @param recordsPerSecond the rate of each client
 * @param acks {@code acks} of producers that are not idempotent: -1, 0 or 1
 * @param groups the number of consumer groups
 * @param seed decides all that is random
 */
public record WorkloadPlan(List<String> topics, String prefix, String process, double recordsPerSecond,
        RecordShape shape,
        int acks, int groups, long seed) {
    public WorkloadPlan {
        topics = List.copyOf(topics);
    }

    /** Returns the same plan with another rate. */
    public WorkloadPlan withRate(double newRecordsPerSecond) {
        return new WorkloadPlan(topics, prefix, process, newRecordsPerSecond, shape, acks, groups,
                seed);
    }

    /** Returns the name of a topic that a client creates. */
    String newTopic(int client, int index) {
        return "%s-topic-%d-%d".formatted(prefix, client, index);
    }

    /** Whether a topic belongs to the run. */
    boolean owns(String topic) {
        return topics.contains(topic) || topic.startsWith(prefix + "-topic-");
    }
}

package io.tidemark.deploy.quickstart;

import io.tidemark.common.admin.cluster.TopicPartitions;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * The leaders and the in-sync replicas of a topic's partitions, according to one broker.
 *
 * @param leaders the leader of each partition, or -1 if there is none
 * @param inSync the number of in-sync replicas of each partition
 */
record Leaders(List<Integer> leaders, List<Integer> inSync) {
    private static final int NONE = -1;

    static Leaders of(TopicDescription topic) {
        List<TopicPartitionInfo> partitions = topic.partitions();
        return new Leaders(
                partitions.stream().map(each -> TopicPartitions.hasLeader(each) ? each.leader().id() : NONE)
                        .toList(),
                partitions.stream().map(each -> each.isr().size()).toList());
    }

    int of(int partition) {
        return leaders.get(partition);
    }

    /** The partitions that a broker leads. */
    List<Integer> ledBy(int broker) {
        return IntStream.range(0, leaders.size()).filter(each -> leaders.get(each) == broker).boxed()
                .toList();
    }

    /** Whether each partition has a leader and all its replicas are in sync. */
    boolean areComplete(int partitions, int replicas) {
        return leaders.size() == partitions && !leaders.contains(NONE)
                && inSync.stream().allMatch(each -> each == replicas);
    }
}

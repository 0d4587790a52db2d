package io.tidemark.broker.status;

import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.operation.VisibleStatus;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.status.HiddenReplicas;
import io.tidemark.common.status.HiddenTopicCounts;
import io.tidemark.common.status.HiddenTopicsRequest;
import io.tidemark.common.status.NodeCall;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Counts the topics that a client may not describe, so that tools can show true totals. It names none of them, and a
 * client without Describe on the cluster learns nothing.
 */
public final class HiddenTopicCounter {
    private final HiddenTopicCounts.Builder counts = HiddenTopicCounts.newBuilder();
    private final Map<Integer, HiddenReplicas.Builder> brokers = new TreeMap<>();

    private HiddenTopicCounter() {}

    /** The rule of access does the counting, so a node without an authorizer answers with zeros at no cost. */
    public static NodeOperation<HiddenTopicsRequest> operation() {
        return NodeOperation.of(NodeCall.COUNT_HIDDEN_TOPICS,
                OperationRule.<HiddenTopicsRequest>requiring((_, _) -> List.of())
                        .showing(HiddenTopicCounts.class, HiddenTopicCounter::count),
                OperationAudit.none(), (_, request) -> CompletableFuture.completedFuture(
                        HiddenTopicCounts.newBuilder().setWithInternal(request.getWithInternal()).build()));
    }

    private static HiddenTopicCounts count(VisibleStatus visible, HiddenTopicCounts none) {
        if (!visible.client().mayOnCluster(AclOperation.DESCRIBE))
            return none;
        HiddenTopicCounter counter = new HiddenTopicCounter();
        for (TopicImage topic : visible.topics().all()) {
            if ((none.getWithInternal() || !InternalTopics.isInternal(topic.name()))
                    && !visible.mayDescribe(topic.name()))
                counter.add(topic);
        }
        counter.brokers.values().forEach(counter.counts::addBrokers);
        return counter.counts.setWithInternal(none.getWithInternal()).build();
    }

    private void add(TopicImage topic) {
        counts.setTopics(counts.getTopics() + 1)
                .setPartitions(counts.getPartitions() + topic.partitions().size());
        for (int number = 0; number < topic.partitions().size(); number++)
            add(topic.partitions().get(number));
    }

    private void add(PartitionImage partition) {
        PartitionTrouble trouble = PartitionTrouble.BY_METADATA;
        if (trouble.isLeaderless(partition))
            counts.setLeaderless(counts.getLeaderless() + 1);
        else if (!trouble.isWell(partition))
            counts.setUnderReplicated(counts.getUnderReplicated() + 1);
        partition.replicas().stream().forEach(id -> {
            HiddenReplicas.Builder broker = brokers.computeIfAbsent(id,
                    _ -> HiddenReplicas.newBuilder().setBrokerId(id));
            broker.setReplicas(broker.getReplicas() + 1)
                    .setLeaders(broker.getLeaders() + (partition.leader() == id ? 1 : 0))
                    .setOutOfSync(broker.getOutOfSync() + (trouble.isOutOfSync(partition, id) ? 1 : 0));
        });
    }
}

package io.tidemark.broker.recovery;

import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.status.RecoveryPart;
import io.tidemark.replication.directory.LogStore;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports an unconfirmed recovery in the broker's log and in its status. Safe on any thread. */
public record RecoveryStatus(MetadataCache images, LogStore store) implements BrokerService {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryStatus.class);

    @Override
    public void onDelta(ClusterDelta delta) {
        boolean isUnconfirmed = QuorumRecovery.isUnconfirmed(delta.after());
        if (isUnconfirmed == QuorumRecovery.isUnconfirmed(delta.before()))
            return;
        if (isUnconfirmed)
            LOG.warn(
                    "The metadata of recovery {} may be out of date; retention and compaction are suspended until"
                            + " 'tidemark quorum confirm'",
                    QuorumRecovery.id(delta.after()));
        else
            LOG.info("Recovery {} is confirmed; retention and compaction resume",
                    QuorumRecovery.id(delta.after()));
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(NodeOperation.ofCluster(call -> call.complete(describe(images.get()))));
    }

    private RecoveryPart.Builder describe(ClusterImage image) {
        if (!QuorumRecovery.isUnconfirmed(image))
            return RecoveryPart.newBuilder();
        return RecoveryPart.newBuilder().setRecoveryUnconfirmed(true).setUnassignedLogs(
                (int) store.partitions().stream().filter(each -> !isAssigned(each, image.topics())).count());
    }

    private boolean isAssigned(TopicPartition log, TopicsImage topics) {
        TopicImage topic = topics.topic(log.topic());
        PartitionImage partition = topic == null ? null : topics.partition(topic.id(), log.partition());
        return partition != null && partition.replicas().contains(images.brokerId());
    }
}

package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.DirectoryData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.TopicData;
import org.apache.kafka.common.message.AssignReplicasToDirsResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Records in which log directories the replicas of a broker are (key 73, KIP-858). A replica in a directory that the
 * broker has lost leaves the ISR and stops leading. Brokers send this only for replicas in lost directories, since the
 * directories of the others are not needed. A replica in {@link ReplicaDirectories#LOST} has lost its log for good, so
 * it is neither an eligible leader replica nor the last known leader until it is in sync again. One in
 * {@link ReplicaDirectories#DAMAGED} or {@link ReplicaDirectories#FULL} stays in sync, but another leads if possible,
 * until the broker reports its real directory or {@link ReplicaDirectories#UNMARKED}.
 *
 * <table>
 * <caption>Errors</caption>
 * <tr><td>STALE_BROKER_EPOCH</td><td>for all: the sender is not registered with that epoch</td></tr>
 * <tr><td>UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION</td><td>there is no such topic or partition (any more)</td></tr>
 * <tr><td>NOT_LEADER_OR_FOLLOWER</td><td>the sender has no replica of it</td></tr>
 * <tr><td>INVALID_REQUEST</td><td>the directory id is zero, or the partition is in the request twice</td></tr>
 * <tr><td>THROTTLING_QUOTA_EXCEEDED</td><td>too many in one request</td></tr>
 * </table>
 */
public final class AssignReplicasToDirs
        implements
            Decision<AssignReplicasToDirsRequestData, AssignReplicasToDirsResponseData> {
    /** The most replicas in one request. */
    public static final int MAX_REPLICAS = 2_000;

    @Override
    public ControllerResult<AssignReplicasToDirsResponseData> decide(ClusterImage image,
            AssignReplicasToDirsRequestData request, DecisionContext context) {
        BrokerImage broker = image.brokers().broker(request.brokerId());
        if (broker == null || broker.epoch() != request.brokerEpoch())
            return ControllerResult.withoutRecords(new AssignReplicasToDirsResponseData()
                    .setErrorCode(Errors.STALE_BROKER_EPOCH.code()));
        Request one = new Request(image, context, broker.id());
        AssignReplicasToDirsResponseData response = new AssignReplicasToDirsResponseData();
        for (DirectoryData each : request.directories())
            response.directories().add(one.answer(each));
        return new ControllerResult<>(one.withConsequences(), response);
    }

    /** Handles the directories of one request in their order. */
    private static final class Request {
        private final ClusterImage image;
        private final DecisionContext context;
        private final PartitionDecisions partitions;
        private final int brokerId;
        private final NamedPartitions named = new NamedPartitions();
        private final List<MetadataRecord> records = new ArrayList<>();

        Request(ClusterImage image, DecisionContext context, int brokerId) {
            this.image = image;
            this.context = context;
            partitions = new PartitionDecisions(image, context);
            this.brokerId = brokerId;
        }

        AssignReplicasToDirsResponseData.DirectoryData answer(DirectoryData directory) {
            AssignReplicasToDirsResponseData.DirectoryData answer = new AssignReplicasToDirsResponseData.DirectoryData()
                    .setId(directory.id());
            for (TopicData topic : directory.topics()) {
                AssignReplicasToDirsResponseData.TopicData ofTopic = new AssignReplicasToDirsResponseData.TopicData()
                        .setTopicId(topic.topicId());
                topic.partitions().forEach(each -> ofTopic.partitions()
                        .add(new AssignReplicasToDirsResponseData.PartitionData()
                                .setPartitionIndex(each.partitionIndex())
                                .setErrorCode(assign(directory.id(), topic.topicId(),
                                        each.partitionIndex()).code())));
                answer.topics().add(ofTopic);
            }
            return answer;
        }

        private Errors assign(Uuid directory, Uuid topicId, int partition) {
            TopicImage topic = image.topics().topic(topicId);
            if (topic == null)
                return Errors.UNKNOWN_TOPIC_ID;
            PartitionImage was = image.topics().partition(topicId, partition);
            if (was == null)
                return Errors.UNKNOWN_TOPIC_OR_PARTITION;
            if (!was.replicas().contains(brokerId))
                return Errors.NOT_LEADER_OR_FOLLOWER;
            if (named.count() >= MAX_REPLICAS)
                return Errors.THROTTLING_QUOTA_EXCEEDED;
            if (directory.equals(Uuid.ZERO_UUID) || !named.add(topicId, partition))
                return Errors.INVALID_REQUEST;
            boolean isUnmarked = directory.equals(ReplicaDirectories.UNMARKED);
            if (isUnmarked && !ReplicaDirectories.isRoomMark(was.directory(brokerId)))
                return Errors.NONE;
            if (ReplicaDirectories.isMark(directory)
                    && was.isLost(brokerId))
                return Errors.NONE; // The whole log is copied again.
            Optional<MetadataRecord> event = directory.equals(ReplicaDirectories.LOST)
                    ? giveUp(topic, partition, was)
                    : new PartitionChangeBuilder(topicId, partition, was)
                            .directories(with(was, isUnmarked ? Uuid.ZERO_UUID : directory))
                            .toRecord();
            event.ifPresent(records::add);
            return Errors.NONE;
        }

        private Optional<MetadataRecord> giveUp(TopicImage topic, int partition, PartitionImage was) {
            RequestedChange requested = RequestedChange.none(was).withIsr(was.isr().minus(brokerId))
                    .withUncleanReplica(brokerId, true);
            return partitions.decide(topic, partition, was, requested).record();
        }

        private ReplicaDirectories with(PartitionImage was, Uuid directory) {
            List<Uuid> all = new ArrayList<>();
            was.replicas().stream()
                    .forEach(id -> all.add(id == brokerId ? directory : was.directory(id)));
            return all.stream().allMatch(Uuid.ZERO_UUID::equals) ? ReplicaDirectories.UNKNOWN
                    : ReplicaDirectories.of(all);
        }

        /** Returns the events, followed by the changes of ISRs and leaders that result from them. */
        List<MetadataRecord> withConsequences() {
            if (records.isEmpty())
                return records;
            ClusterImage after = image.replay(records, image.endOffset()).after();
            PartitionDecisions then = new PartitionDecisions(after, context);
            List<MetadataRecord> all = new ArrayList<>(records);
            for (MetadataRecord each : records) {
                PartitionChanged event = each.getPartitionChanged();
                TopicImage topic = after.topics().topic(UuidValues.toUuid(event.getTopicId()));
                PartitionImage now = topic == null ? null : topic.partitions().get(event.getPartition());
                if (topic != null && now != null
                        && (now.isr().contains(brokerId) || now.leader() == brokerId))
                    then.decide(topic, event.getPartition(), now, RequestedChange.none(now)).record()
                            .ifPresent(all::add);
            }
            return all;
        }
    }
}

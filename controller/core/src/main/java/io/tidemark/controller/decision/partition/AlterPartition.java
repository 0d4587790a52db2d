package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Handles AlterPartition, by which a broker proposes ISRs for partitions that it leads (key 56, versions 2 and 3). Each
 * partition is checked on its own; the response has its new state or an error:
 *
 * <table>
 * <caption>Errors, in the order of the checks</caption>
 * <tr><td>STALE_BROKER_EPOCH</td><td>for all: the sender is not registered with that epoch</td></tr>
 * <tr><td>UNKNOWN_TOPIC_ID</td><td>there is no such topic (any more)</td></tr>
 * <tr><td>UNKNOWN_TOPIC_OR_PARTITION</td><td>the topic has no such partition</td></tr>
 * <tr><td>NOT_CONTROLLER</td><td>the leader has a newer epoch than this controller</td></tr>
 * <tr><td>FENCED_LEADER_EPOCH</td><td>the leader epoch is old</td></tr>
 * <tr><td>INVALID_REQUEST</td><td>the sender is not the leader, or the ISR is invalid: empty, beyond the replicas, with
 * a replica twice, or without its leader; or the partition is in the request twice</td></tr>
 * <tr><td>INVALID_UPDATE_VERSION</td><td>the partition epoch is old: the leader needs a newer image. Also after a
 * change that was made and leaves eligible leader replicas: the leader must not use that ISR before it has the
 * {@code min.insync.replicas} of the same image</td></tr>
 * <tr><td>INELIGIBLE_REPLICA</td><td>a member is not registered with that epoch, fenced, leaving, shutting
 * down, or holds the partition in a log directory that it lost</td></tr>
 * <tr><td>NEW_LEADER_ELECTED</td><td>the change was made, and another replica leads now: a
 * reassignment ended, or the sender is shutting down and another replica has caught up</td></tr>
 * <tr><td>THROTTLING_QUOTA_EXCEEDED</td><td>beyond {@link #MAX_PARTITIONS}</td></tr>
 * </table>
 * A proposal of the current ISR raises the partition epoch, so that an earlier proposal whose response was lost is
 * refused if it arrives later. A leader that is shutting down may propose ISRs, and be a member itself: so it can hand
 * over records that it alone had.
 */
public final class AlterPartition
        implements
            Decision<AlterPartitionRequestData, AlterPartitionResponseData> {
    /** The most partitions that are handled in one request. */
    static final int MAX_PARTITIONS = 10_000;

    @Override
    public ControllerResult<AlterPartitionResponseData> decide(ClusterImage image,
            AlterPartitionRequestData request, DecisionContext context) {
        BrokerImage sender = image.brokers().broker(request.brokerId());
        if (sender == null || sender.epoch() != request.brokerEpoch())
            return ControllerResult.withoutRecords(
                    new AlterPartitionResponseData().setErrorCode(Errors.STALE_BROKER_EPOCH.code()));
        AlterPartitionResponseData response = new AlterPartitionResponseData();
        IsrProposals proposals = new IsrProposals(image, context, request.brokerId());
        for (AlterPartitionRequestData.TopicData topic : request.topics()) {
            AlterPartitionResponseData.TopicData answers = new AlterPartitionResponseData.TopicData()
                    .setTopicId(topic.topicId());
            for (AlterPartitionRequestData.PartitionData partition : topic.partitions())
                answers.partitions().add(proposals.decide(topic.topicId(), partition));
            response.topics().add(answers);
        }
        return new ControllerResult<>(proposals.records(), response);
    }
}

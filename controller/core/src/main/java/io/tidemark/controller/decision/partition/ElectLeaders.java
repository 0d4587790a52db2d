package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * Handles ElectLeaders, an operator's request (key 43, KIP-460): elects preferred leaders, or for partitions without a
 * leader any replica, though records may be lost. A request without a list concerns all partitions, and its response
 * has only those that needed an election. One request elects {@link #MAX_ELECTIONS} leaders; the others are refused
 * with POLICY_VIOLATION, so that a repeated request continues.
 */
public final class ElectLeaders implements Decision<ElectLeadersRequestData, ElectLeadersResponseData> {
    /** The most leaders that one request elects, and the most failed elections in a response. */
    static final int MAX_ELECTIONS = 10_000;

    @Override
    public ControllerResult<ElectLeadersResponseData> decide(ClusterImage image,
            ElectLeadersRequestData request, DecisionContext context) {
        if (request.electionType() != ElectionType.PREFERRED.value
                && request.electionType() != ElectionType.UNCLEAN.value)
            return ControllerResult.withoutRecords(unknownType(request));
        Elections elections = new Elections(image, context, ElectionType.valueOf(request.electionType()));
        List<ReplicaElectionResult> results = request.topicPartitions() == null
                ? ofAll(image, elections)
                : ofNamed(image, request.topicPartitions(), elections);
        return new ControllerResult<>(elections.records(),
                new ElectLeadersResponseData().setReplicaElectionResults(results));
    }

    /** In version 0 only the partitions have a field for the error. */
    private static ElectLeadersResponseData unknownType(ElectLeadersRequestData request) {
        ElectLeadersResponseData response = new ElectLeadersResponseData()
                .setErrorCode(Errors.INVALID_REQUEST.code());
        if (request.topicPartitions() == null)
            return response;
        for (TopicPartitions topic : request.topicPartitions())
            response.replicaElectionResults().add(new ReplicaElectionResult().setTopic(topic.topic())
                    .setPartitionResult(topic.partitions().stream().map(partition -> new PartitionResult()
                            .setPartitionId(partition).setErrorCode(Errors.INVALID_REQUEST.code())
                            .setErrorMessage("Unknown election type " + request.electionType() + "."))
                            .toList()));
        return response;
    }

    private static List<ReplicaElectionResult> ofNamed(ClusterImage image, Iterable<TopicPartitions> named,
            Elections elections) {
        List<ReplicaElectionResult> results = new ArrayList<>();
        for (TopicPartitions each : named) {
            TopicImage topic = image.topics().topic(each.topic());
            List<PartitionResult> ofTopic = new ArrayList<>();
            for (int partition : each.partitions())
                ofTopic.add(elections.elect(topic, each.topic(), partition));
            results.add(new ReplicaElectionResult().setTopic(each.topic()).setPartitionResult(ofTopic));
        }
        return results;
    }

    private static List<ReplicaElectionResult> ofAll(ClusterImage image, Elections elections) {
        List<ReplicaElectionResult> results = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            List<PartitionResult> ofTopic = elections.electAll(topic);
            if (!ofTopic.isEmpty())
                results.add(
                        new ReplicaElectionResult().setTopic(topic.name()).setPartitionResult(ofTopic));
            if (elections.isExhausted())
                break;
        }
        return results;
    }
}

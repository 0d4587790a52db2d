package io.tidemark.controller.balance;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.controller.active.ControllerCommand;
import io.tidemark.controller.decision.partition.AlterPartitionReassignments;
import io.tidemark.controller.decision.partition.ElectLeaders;
import java.util.List;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The commands of a step, as an operator's tool would send them. */
final class BalanceCommands {
    private static final Logger LOG = LoggerFactory.getLogger(BalanceCommands.class);

    private BalanceCommands() {}

    /** Starts moves, without those whose partitions somebody has changed since the step was decided. */
    static ControllerCommand<AlterPartitionReassignmentsResponseData> start(List<Move> moves) {
        return (image, context) -> {
            AlterPartitionReassignmentsRequestData request = new AlterPartitionReassignmentsRequestData();
            for (Move each : moves) {
                PartitionImage now = find(image, each.partition());
                if (now != null && !now.isReassigning() && now.replicas().toList().equals(each.from()))
                    add(request, each.partition(), each.to());
            }
            var result = new AlterPartitionReassignments().decide(image, request, context);
            logFirstRefusal(result.response());
            return result;
        };
    }

    private static void logFirstRefusal(AlterPartitionReassignmentsResponseData response) {
        response.responses().stream().flatMap(topic -> topic.partitions().stream())
                .filter(each -> each.errorCode() != Errors.NONE.code()).findFirst()
                .ifPresent(
                        each -> LOG.warn("Automatic balance: a move was refused: {}", each.errorMessage()));
    }

    /** Cancels reassignments, without those that have ended. */
    static ControllerCommand<AlterPartitionReassignmentsResponseData> cancel(
            List<TopicIdPartition> partitions) {
        return (image, context) -> {
            AlterPartitionReassignmentsRequestData request = new AlterPartitionReassignmentsRequestData();
            for (TopicIdPartition each : partitions) {
                PartitionImage now = find(image, each);
                if (now != null && now.isReassigning())
                    add(request, each, null);
            }
            return new AlterPartitionReassignments().decide(image, request, context);
        };
    }

    private static @Nullable PartitionImage find(ClusterImage image, TopicIdPartition partition) {
        return image.topics().partition(partition.topicId(), partition.partition());
    }

    private static void add(AlterPartitionReassignmentsRequestData request, TopicIdPartition partition,
            @Nullable List<Integer> replicas) {
        request.topics().add(new ReassignableTopic().setName(partition.topic()).setPartitions(List.of(
                new ReassignablePartition().setPartitionIndex(partition.partition()).setReplicas(replicas))));
    }

    /** Makes the first replicas the leaders. */
    static ControllerCommand<ElectLeadersResponseData> elect(List<TopicIdPartition> partitions) {
        ElectLeadersRequestData request = new ElectLeadersRequestData()
                .setElectionType(ElectionType.PREFERRED.value)
                .setTopicPartitions(new ElectLeadersRequestData.TopicPartitionsCollection());
        for (TopicIdPartition each : partitions) {
            TopicPartitions ofTopic = request.topicPartitions().find(each.topic());
            if (ofTopic == null) {
                ofTopic = new TopicPartitions().setTopic(each.topic());
                request.topicPartitions().add(ofTopic);
            }
            ofTopic.partitions().add(each.partition());
        }
        return (image, context) -> new ElectLeaders().decide(image, request, context);
    }
}

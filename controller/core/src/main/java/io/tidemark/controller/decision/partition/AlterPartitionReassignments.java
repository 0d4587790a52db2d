package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.ReplicaRoom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Starts, replaces and cancels reassignments (key 45; KIP-455, and KIP-860 for requests that must not change the
 * replication factor). A change that needs no copying, such as another order or fewer replicas, takes effect at once.
 *
 * <p>Kafka completes or cancels a reassignment as soon as a single remaining replica is in sync, and refuses to cancel
 * where none is. Here min.insync.replicas of them have to be in sync, so that an acknowledged record is never on fewer
 * disks than promised; until then the reassignment goes on, and a cancelled one keeps the added replicas until they can
 * be removed. As in Kafka, replicas keep the new order when a reassignment is cancelled.
 */
public final class AlterPartitionReassignments
        implements
            Decision<AlterPartitionReassignmentsRequestData, AlterPartitionReassignmentsResponseData> {
    /** The most partitions that are handled in one request. */
    static final int MAX_PARTITIONS = 10_000;

    @Override
    public ControllerResult<AlterPartitionReassignmentsResponseData> decide(ClusterImage image,
            AlterPartitionReassignmentsRequestData request, DecisionContext context) {
        Reassigning reassigning = new Reassigning(image, context, request.allowReplicationFactorChange());
        AlterPartitionReassignmentsResponseData response = new AlterPartitionReassignmentsResponseData()
                .setErrorMessage(null)
                .setAllowReplicationFactorChange(request.allowReplicationFactorChange());
        for (ReassignableTopic topic : request.topics()) {
            ReassignableTopicResponse answers = new ReassignableTopicResponse().setName(topic.name());
            for (ReassignablePartition partition : topic.partitions())
                answers.partitions().add(reassigning.decide(topic.name(), partition));
            response.responses().add(answers);
        }
        return new ControllerResult<>(reassigning.records, response);
    }

    /** Handles the partitions of one request in their order. */
    private static final class Reassigning {
        private final ClusterImage image;
        private final boolean mayChangeFactor;
        private final PartitionDecisions partitions;
        private final ReplicaRoom room;
        private final NamedPartitions named = new NamedPartitions();
        private final List<MetadataRecord> records = new ArrayList<>();

        Reassigning(ClusterImage image, DecisionContext context, boolean mayChangeFactor) {
            this.image = image;
            this.mayChangeFactor = mayChangeFactor;
            partitions = new PartitionDecisions(image, context);
            room = new ReplicaRoom(image, context);
        }

        ReassignablePartitionResponse decide(String name, ReassignablePartition request) {
            int partition = request.partitionIndex();
            TopicImage topic = image.topics().topic(name);
            PartitionImage was = topic == null ? null : image.topics().partition(topic.id(), partition);
            if (topic == null || was == null)
                return answer(request, Errors.UNKNOWN_TOPIC_OR_PARTITION,
                        topic == null ? "Unknown topic " + name + "."
                                : "Topic " + name + " has no partition " + partition + ".");
            if (named.count() >= MAX_PARTITIONS)
                return answer(request, Errors.POLICY_VIOLATION, "One request may reassign " + MAX_PARTITIONS
                        + " partitions at most: send the rest in another request.");
            if (!named.add(topic.id(), partition))
                return answer(request, Errors.INVALID_REQUEST,
                        "The same partition is in the request more than once.");
            return request.replicas() == null ? cancel(topic, was, request) : begin(topic, was, request);
        }

        private ReassignablePartitionResponse cancel(TopicImage topic, PartitionImage was,
                ReassignablePartition request) {
            if (!was.isReassigning())
                return answer(request, Errors.NO_REASSIGNMENT_IN_PROGRESS,
                        "The partition is not being reassigned.");
            return reassign(topic, was, request, Assignment.of(was).originalReplicas());
        }

        private ReassignablePartitionResponse begin(TopicImage topic, PartitionImage was,
                ReassignablePartition request) {
            String problem = problem(request.replicas());
            if (problem != null)
                return answer(request, Errors.INVALID_REPLICA_ASSIGNMENT, problem);
            int factor = was.replicas().size() - was.removingReplicas().size();
            if (!mayChangeFactor && request.replicas().size() != factor)
                return answer(request, Errors.INVALID_REPLICATION_FACTOR,
                        "The replication factor would change from "
                                + factor + " to " + request.replicas().size() + ".");
            List<BrokerIds> added = List.of(BrokerIds
                    .copyOf(request.replicas().stream().filter(id -> !was.replicas().contains(id)).toList()));
            Refusal refusal = room.refuse(topic.name(), added).orElse(null);
            if (refusal != null)
                return answer(request, refusal.error(), refusal.why());
            room.take(added);
            return reassign(topic, was, request, BrokerIds.copyOf(request.replicas()));
        }

        private @Nullable String problem(List<Integer> replicas) {
            if (replicas.isEmpty())
                return "The list of replicas is empty.";
            for (int id : replicas) {
                if (image.brokers().broker(id) == null)
                    return "Broker " + id + " is not registered.";
            }
            return new HashSet<>(replicas).size() < replicas.size()
                    ? "Duplicate broker in " + replicas + "."
                    : null;
        }

        private ReassignablePartitionResponse reassign(TopicImage topic, PartitionImage was,
                ReassignablePartition request, BrokerIds target) {
            RequestedChange requested = RequestedChange.none(was)
                    .withAssignment(Assignment.towards(was, target));
            partitions.decide(topic, request.partitionIndex(), was, requested).record()
                    .ifPresent(records::add);
            return answer(request, Errors.NONE, null);
        }

        private static ReassignablePartitionResponse answer(ReassignablePartition request, Errors error,
                @Nullable String message) {
            return new ReassignablePartitionResponse()
                    .setPartitionIndex(request.partitionIndex())
                    .setErrorCode(error.code())
                    .setErrorMessage(message);
        }
    }
}

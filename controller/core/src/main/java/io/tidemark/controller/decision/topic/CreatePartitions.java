package io.tidemark.controller.decision.topic;

import static io.tidemark.controller.decision.Refusal.refused;

import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.Era;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.ReplicaRoom;
import io.tidemark.controller.decision.config.TopicConfigs;
import io.tidemark.controller.decision.placement.TopicLoad;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * Adds partitions to topics (KIP-195). New partitions have as many replicas as the topic's first partition; if that is
 * being reassigned, as many as it will have. (Kafka includes the replicas that are being removed.)
 */
public final class CreatePartitions
        implements
            Decision<CreatePartitionsRequestData, CreatePartitionsResponseData> {
    private final boolean isForMirror;

    public CreatePartitions() {
        this(false);
    }

    private CreatePartitions(boolean isForMirror) {
        this.isForMirror = isForMirror;
    }

    /** Returns the decision that also adds partitions to read-only topics. */
    public static CreatePartitions forMirror() {
        return new CreatePartitions(true);
    }

    /** Returns the records with each new partition in the first leader epoch of an era. */
    public static List<MetadataRecord> inEra(int era, List<MetadataRecord> records) {
        return records.stream().map(each -> !each.hasPartitionCreated() ? each
                : each.toBuilder().setPartitionCreated(
                        each.getPartitionCreated().toBuilder().setLeaderEpoch(Era.firstEpoch(era))).build())
                .toList();
    }

    @Override
    public ControllerResult<CreatePartitionsResponseData> decide(ClusterImage image,
            CreatePartitionsRequestData request, DecisionContext context) {
        BoundedBatch batch = new BoundedBatch();
        ReplicaRoom room = new ReplicaRoom(image, context);
        CreatePartitionsResponseData response = new CreatePartitionsResponseData();
        Map<String, Integer> times = new HashMap<>();
        for (CreatePartitionsTopic topic : request.topics())
            times.merge(topic.name(), 1, Integer::sum);
        Set<String> answered = new HashSet<>();
        for (CreatePartitionsTopic topic : request.topics()) {
            if (!answered.add(topic.name()))
                continue;
            Optional<Refusal> refusal = times.getOrDefault(topic.name(), 0) > 1
                    ? Optional
                            .of(new Refusal(Errors.INVALID_REQUEST,
                                    "The same topic is in the request more than once."))
                    : create(image, topic, context, batch, room);
            response.results().add(new CreatePartitionsTopicResult()
                    .setName(topic.name())
                    .setErrorCode(refusal.map(Refusal::error).orElse(Errors.NONE).code())
                    .setErrorMessage(refusal.map(Refusal::why).orElse(null)));
        }
        return request.validateOnly() ? ControllerResult.withoutRecords(response)
                : new ControllerResult<>(batch.records(), response);
    }

    private Optional<Refusal> create(ClusterImage image, CreatePartitionsTopic request,
            DecisionContext context, BoundedBatch batch, ReplicaRoom room) {
        TopicImage topic = image.topics().topic(request.name());
        if (topic == null)
            return refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "The topic does not exist.");
        if (!isForMirror && image.mirrors().isReadOnly(topic.id()))
            return refused(Errors.POLICY_VIOLATION,
                    "The topic is a mirror's read-only copy: add the partitions"
                            + " at the source, or run 'tidemark mirror promote' first.");
        if (Topic.isInternal(topic.name()))
            return refused(Errors.INVALID_TOPIC_EXCEPTION, "Partitions cannot be added to " + topic.name()
                    + ": groups and transactions are found by the number of its partitions, and would lose their"
                    + " state.");
        if (AuditTopic.is(topic.name()) && topic.partitions().size() >= AuditTopic.PARTITIONS)
            return refused(Errors.INVALID_TOPIC_EXCEPTION, "Partitions cannot be added to the audit topic.");
        if (!isForMirror && new TopicConfigs(image, context).of(topic).get(TopicKeys.SCHEDULER_ENABLE))
            return refused(Errors.INVALID_TOPIC_EXCEPTION, "Partitions cannot be added to a topic with"
                    + " scheduler.enable: its keys would move, and cancellations would miss their schedules.");
        int size = topic.partitions().size();
        if (topic.name().equals(RegistryTopic.NAME) && size == 1)
            return refused(Errors.INVALID_TOPIC_EXCEPTION,
                    "Partitions cannot be added to " + topic.name()
                            + ": the schema registry needs exactly one.");
        if (request.count() <= size)
            return refused(Errors.INVALID_PARTITIONS, "The topic has " + size
                    + " partitions; the count can only be increased, not set to " + request.count() + ".");
        return add(image, request, topic, context, batch, room);
    }

    private static Optional<Refusal> add(ClusterImage image, CreatePartitionsTopic request, TopicImage topic,
            DecisionContext context, BoundedBatch batch, ReplicaRoom room) {
        MirroredTopicChanged mirrored = image.mirrors().topic(topic.id());
        return switch (newPartitions(image, request, topic, context, batch, room)) {
            case NewPartitions.Refused(Refusal why) -> Optional.of(why);
            case NewPartitions.Placed placed -> context.quota().charge(placed.replicas().size()).or(() -> {
                int size = topic.partitions().size();
                List<MetadataRecord> records = placed.toRecords(image, context, topic.id(), size,
                        size > 0 && topic.partitions().get(0).awaitsReplicas()
                                && placed.replicas().getFirst().size() < InternalTopicKeys.DEFAULT_FACTOR);
                if (!batch.add(mirrored == null ? records : inEra(mirrored.getEra(), records)))
                    return Optional.of(BoundedBatch.tooLarge());
                room.take(placed.replicas());
                return Optional.empty();
            });
        };
    }

    private static NewPartitions newPartitions(ClusterImage image, CreatePartitionsTopic request,
            TopicImage topic, DecisionContext context, BoundedBatch batch, ReplicaRoom room) {
        int more = request.count() - topic.partitions().size();
        int replicationFactor = replicationFactor(image, topic, context);
        List<CreatePartitionsAssignment> assignments = request.assignments();
        if (assignments == null) {
            TopicLoad load = TopicLoad.of(topic.partitions());
            return NewPartitions.place(image, context, more, replicationFactor, load, batch, room)
                    .placedWithin(room, topic.name(), image, context, load);
        }
        if (assignments.size() != more)
            return new NewPartitions.Refused(ManualAssignment.refusal("The topic would get " + more
                    + " more partitions, but there are assignments of " + assignments.size() + "."));
        if (!batch.hasRoomFor(more, NewPartitions.LEAST_RECORD_BYTES))
            return new NewPartitions.Refused(BoundedBatch.tooLarge());
        return assigned(image, topic, assignments, replicationFactor, context).within(room, topic.name());
    }

    private static int replicationFactor(ClusterImage image, TopicImage topic, DecisionContext context) {
        if (topic.partitions().size() == 0)
            return TopicSizes.replicationFactor(topic.name(), context.config(),
                    image.brokers().byId().size());
        PartitionImage first = topic.partitions().get(0);
        return Math.max(1, first.replicas().size() - first.removingReplicas().size());
    }

    private static NewPartitions assigned(ClusterImage image, TopicImage topic,
            List<CreatePartitionsAssignment> assignments, int replicationFactor, DecisionContext context) {
        List<BrokerIds> replicas = new ArrayList<>(assignments.size());
        for (CreatePartitionsAssignment each : assignments) {
            int number = topic.partitions().size() + replicas.size();
            Optional<Refusal> refusal = ManualAssignment.refuse(image, context, number, each.brokerIds(),
                    replicationFactor);
            if (refusal.isPresent())
                return new NewPartitions.Refused(refusal.get());
            replicas.add(ManualAssignment.replicas(each.brokerIds()));
        }
        return new NewPartitions.Placed(replicas);
    }
}
